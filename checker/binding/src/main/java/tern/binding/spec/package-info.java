/// Presents a TLA+ spec to the engine as a protocol, [SpecMachine]. TLC evaluates its steps and its
/// properties.
@Internal
@NullMarked
package tern.binding.spec;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
