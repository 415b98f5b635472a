/// Support code for reading specs and running TLC: files, child processes, the terminal, and
/// [UserError] for errors that the user can correct.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.tla;

import org.jspecify.annotations.NullMarked;
