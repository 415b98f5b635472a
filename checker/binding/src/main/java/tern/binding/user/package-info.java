/// Runs the commands on a user's protocol. [ClassBinding] presents a Java class to them, and
/// [SpecBinding] a TLA+ spec.
///
/// A type whose name begins with `Class` or `Spec` serves only that kind of protocol. The other
/// types serve both.
@Internal
@NullMarked
package tern.binding.user;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
