/// The commands `explain`, `replay` and `validate`, and the opening of trace files.
@Internal
@NullMarked
package tern.cli.traces;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
