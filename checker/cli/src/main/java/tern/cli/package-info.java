/// The entry point of the command line, and its help. [Main] lists the commands, which are in the
/// packages below, sorted by subject.
@Internal
@NullMarked
package tern.cli;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
