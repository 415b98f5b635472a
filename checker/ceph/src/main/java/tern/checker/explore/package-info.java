/// Connects Ceph's protocol to the engine. [ClusterSystem] presents a model of the kernel as nodes
/// and channels, and [ClusterQuestions] supplies its properties.
///
/// ```java
/// var graph =
///     new Explorer(threads)
///         .explore(
///             new ClusterSystem(model),
///             ClusterQuestions.all(model),
///             Limits.NONE,
///             ExploreProgress.NONE);
/// ```
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.checker.explore;

import org.jspecify.annotations.NullMarked;
