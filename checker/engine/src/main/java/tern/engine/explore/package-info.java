/// Visits every reachable state: an [Explorer] takes a `NodeSystem`, and returns a [StateGraph].
///
/// The search is breadth first, so counterexamples are shortest unless stale messages are dropped
/// (`StaleSearch`). Every state is stored exactly, so a hash collision cannot change a verdict, and
/// neither does the number of threads. `Checkpoints` and [DistributedSystem] let a search outlast a
/// JVM, or span several.
@NullMarked
package tern.engine.explore;

import org.jspecify.annotations.NullMarked;
