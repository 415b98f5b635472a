/// Computes the successors of a state, and evaluates properties, for the explorer and the walker.
///
/// A step depends only on one node's value and one message, so it is computed once and cached. Node
/// values, messages and the contents of channels get integer ids, a state is a short vector of ids,
/// and computing successors is a series of lookups ([Expander]). For steps that commute, only one
/// order is looked up ([SleepSets]). A state machine's steps never recur, so none is kept, and its
/// states are stored by component ([StateVectorCodec]). A TLA+ spec supplies vectors of its own
/// ([NumberedStates]).
///
/// A property of an actor system is evaluated once for each combination of the nodes and channels
/// that it reads, so linearizability is decided once for each distinct history. Under symmetry, a
/// successor is replaced by its representative as a vector (`RenamingCache`), so the caches still
/// apply. Sleep sets apply neither there nor in a search that drops stale messages.
@NullMarked
package tern.engine.moves;

import org.jspecify.annotations.NullMarked;
