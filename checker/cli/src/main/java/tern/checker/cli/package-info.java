/// The command line: one class for each command, and the options that commands share.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.cli;

import org.jspecify.annotations.NullMarked;
