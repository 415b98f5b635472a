/// Checks liveness on a complete state graph: that a quiescent state is reachable from every state,
/// and that every obligation eventually ends under weak and strong fairness.
///
/// [Liveness] makes one pass over the graph's strongly connected components
/// ([StronglyConnectedComponents]). A counterexample is a [Lasso].
@Internal
@NullMarked
package tern.checker.engine.liveness;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
