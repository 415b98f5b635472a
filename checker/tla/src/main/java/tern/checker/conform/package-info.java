/// Checks that a TLA+ spec and its Java implementation (here called the kernel) have the same state
/// graph on one bounded model.
///
/// TLC searches the spec and reports each state with its steps and the values of the predicates.
/// [Conformance] compares these with the kernel's. If the initial states and all these reports
/// agree, the graphs are equal: by induction on the length of a path, each side reaches every state
/// that the other reaches. The result is a [Certificate], or the first [Mismatch] with a shortest
/// path to it. For a test, start with [SameGraph].
///
/// [SpecReplay] makes the same comparison in the states of random walks, or of a stored trace.
/// [Refines] asks less: that a few steps of the spec explain each step of the kernel.
///
/// ## Tuples and tags
///
/// Where a record class first occurs, Tern infers how the spec writes it, and keeps to that. A tag
/// that is missing, or differs from the record's name in more than case, is inferred only if no
/// other record of the sealed interface has the same components (in a tuple, as many). A tag never
/// replaces a component named `type`. Two keys or members with one TLA+ value, such as `1` and
/// `1L`, are refused.
///
/// ## Names of actions
///
/// A step has one name, and a class must name all steps that call the same actions at the same
/// level. If `Next` calls both `Restart` and `Timeout == late /\ Restart`, the steps of `Timeout`
/// cannot be named `Restart`. The action `Out!Send(d)` of an instance is named `Send(d)`. An inner
/// action has no parameters if an argument is an operator, or a set of more than 10,000 elements.
/// An action under `\A`, `[A]_v` or `<<A>>_v`, or one that is passed as an argument, gives no name.
/// To find the inner actions, TLC evaluates each of their steps a second time.
///
/// ## Bounds
///
/// Only the states that TLC expands are expanded in the class. A step that only the class takes is
/// left out if it leaves the class's own bound, or if the spec has the same step and a constraint
/// cuts it off; a second TLC process computes those steps. Initial states are treated alike.
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.checker.conform;

import org.jspecify.annotations.NullMarked;
