/// Gives the searches their view of a protocol. A user's protocol is called only through [Guard],
/// which detects the mistakes that could give a false pass, such as a change in place. A [Question]
/// is a property as a search evaluates it, and interfaces such as [Trusted] and [FairMoves] are a
/// protocol's optional abilities.
@NullMarked
package tern.engine.system;

import org.jspecify.annotations.NullMarked;
