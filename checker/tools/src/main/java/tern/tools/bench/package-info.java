/// The benchmarks of `tern bench`: the speed of TLC and the explorer on the same models, the gain
/// from a second thread, memory use, the growth of the state space with a bound, and the speed of
/// fuzzing.
@Internal
@NullMarked
package tern.tools.bench;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
