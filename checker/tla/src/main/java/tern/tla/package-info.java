/// Support code for reading specs and running TLC: files, child processes, the terminal, and
/// [UserError] for errors that the user can correct.
@Internal
@NullMarked
package tern.tla;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
