/// Finds the part of an invariant that is false in a state, and the conditions of an invariant that
/// never arise.
@NullMarked
package tern.tla.child.explain;

import org.jspecify.annotations.NullMarked;
