/// [UserError], the exception for errors that the user can correct. The subpackages read TLA+
/// modules, configurations and traces.
@Internal
@NullMarked
package tern.tla;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
