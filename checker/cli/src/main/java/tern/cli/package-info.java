/// The entry point of the command line, and its help. Each group of `tern help` has a subpackage,
/// and `command` has what they share.
@Internal
@NullMarked
package tern.cli;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
