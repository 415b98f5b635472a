/// The command line: one class a command, and what they share.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.cli;

import org.jspecify.annotations.NullMarked;
