/// The command `fuzz`, with its options, its reports and the files that it saves.
@Internal
@NullMarked
package tern.cli.fuzz;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
