/// Connects Ceph's protocol to the fuzzer. This package decides which states count as new coverage,
/// finds the repair that removes a violation, and measures how quickly the fuzzer rediscovers the
/// known bugs.
///
/// ## Random models
///
/// `fuzz --swarm` alternates between a *deep* search of a few models and a *wide* search of many.
/// The wide search checks the invariants only every 32 steps and at rest, so it can miss a
/// violation that soon passes. Every sixth of its models has up to six directories, which are often
/// siblings and empty from the start.
///
/// After `--steps`, a wide walk takes only fair steps. If 2,000 of them do not bring the cluster to
/// rest, it is reported as `EndlessWalk`. A stop that is refused forever is such a walk too, since
/// `MaxDrains` is practically unlimited there.
@Internal
@NullMarked
package tern.ceph.fuzz;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
