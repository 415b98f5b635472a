/// The strategy of the fuzzer's random walks through a spec: which step a walk tries next, and
/// which earlier walk it continues. A state is an array of the evaluator's numbers, but no choice
/// depends on what these numbers are.
@NullMarked
package tern.tla.walk;

import org.jspecify.annotations.NullMarked;
