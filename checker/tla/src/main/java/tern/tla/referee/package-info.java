/// Checks Tern's evaluator of TLA+ against TLC. An [EvaluatorAlone] gives the evaluator's answers
/// as plain values, and a [CrossCheck] asks TLC the same questions.
///
/// A [RefereedSpec] combines the two for a caller that visits states one by one. It keeps a sample
/// of those states, which TLC recomputes before the caller reports a pass.
@Internal
@NullMarked
package tern.tla.referee;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
