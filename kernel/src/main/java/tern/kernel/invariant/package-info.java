/// The invariants and reachability claims of the migration protocol, with the same names and
/// sentences as in the spec.
///
/// TLA+: modules `Properties` and `Reachability`.
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.kernel.invariant;

import org.jspecify.annotations.NullMarked;
