/// Decides the `INVARIANT`s that a user has written in TLA+ on the states of the kernel.
///
/// TLC evaluates each invariant, but receives only the parts of a state that the invariant has
/// turned out to read. Most states agree on those parts, so TLC is rarely asked.
@Internal
@NullMarked
package tern.checker.ceph.own;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
