/// Checks that a TLA+ spec and its Java implementation (here called the kernel) have the same state
/// graph on one bounded model.
///
/// TLC searches the spec and reports each state with its steps and the values of the predicates.
/// [Conformance] compares these with the kernel's. If the initial states and all these reports
/// agree, the graphs are equal: by induction on the length of a path, each side reaches every state
/// that the other reaches. The result is a [Certificate], or the first [Mismatch] with a shortest
/// path to it. For a test, start with [SameGraph].
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.checker.conform;

import org.jspecify.annotations.NullMarked;
