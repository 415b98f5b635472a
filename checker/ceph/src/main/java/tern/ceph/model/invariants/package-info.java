/// Decides the `INVARIANT`s that a user has written in TLA+ on the states of the kernel.
///
/// Tern's evaluator computes each invariant, and TLC takes the states in which it cannot. TLC also
/// confirms each violation that is reported, and recomputes 1,000 or more of the states, or all.
///
/// ## Vacuous invariants
///
/// The commands warn of a condition that never arose, and keep their exit code. After an incomplete
/// search, the warning says only "not seen". Tern follows the operators of your own modules, and
/// reports the outermost missing condition. A nested condition must arise while the enclosing ones
/// hold. A forbidden one, as in `P => ~Q`, need only arise somewhere.
///
/// | form | warning if |
/// |---|---|
/// | `P => Q` | `P` is never true |
/// | `~(P /\ Q /\ R)` | an operand before the last is never true, even on its own |
/// | `~P \/ Q`, also with `#` or `\notin` | the negated operand is never false; it must come before `Q` |
/// | `\A x \in S : Q`, `~\E x \in S : Q`, `S \subseteq T` | `S` is always empty |
/// | `IF`, `CASE` | a branch is never taken |
/// | a comparison with a string, also in a `PROPERTY` | neither the spec nor the model has that string |
///
/// `P => FALSE` says that `P` never arises, so it gets no warning; nor does a quantifier or branch
/// whose body is `TRUE` or `FALSE`, or a condition that only TLC can evaluate.
@Internal
@NullMarked
package tern.ceph.model.invariants;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
