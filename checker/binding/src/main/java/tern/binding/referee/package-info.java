/// Checks Tern's evaluator of TLA+ against TLC, before a command reports a result. The [Referee]
/// chooses the questions and words the outcome, and `tern.tla.referee` compares the answers.
@Internal
@NullMarked
package tern.binding.referee;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
