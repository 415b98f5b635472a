/// Checks liveness on a complete state graph: that a quiescent state is reachable from every state,
/// and that every obligation eventually ends under weak and strong fairness.
///
/// [Liveness] makes one pass over the graph's strongly connected components. A counterexample is a
/// [Lasso].
@NullMarked
package tern.engine.liveness;

import org.jspecify.annotations.NullMarked;
