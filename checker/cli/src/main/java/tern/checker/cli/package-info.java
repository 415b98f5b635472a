/// The command line: one class for each command, and the options that commands share.
@Internal
@NullMarked
package tern.checker.cli;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
