/// Computes the successors of a state, and evaluates properties, for the explorer and the walker.
///
/// A step depends only on one node's value and one message, so it is computed once and cached. Node
/// values, messages and the contents of channels get integer ids, a state is a short vector of ids,
/// and computing successors is a series of lookups ([Expander]). For steps that commute, only one
/// order is looked up ([SleepSets]). A state machine's steps never recur, so none is kept, and its
/// states are stored by component ([StateVectorCodec]).
@NullMarked
package tern.engine.moves;

import org.jspecify.annotations.NullMarked;
