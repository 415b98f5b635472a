/// Loads a user's protocol from a class path or a source file, and creates an instance from the
/// values of `--set`.
@Internal
@NullMarked
package tern.binding.load;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
