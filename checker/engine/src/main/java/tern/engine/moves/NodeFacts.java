package tern.engine.moves;

import java.util.BitSet;
import java.util.List;
import tern.engine.system.Thrown;

/// The cached results of all predicates on one local state (value) of one node.
///
/// @param falses the per-node `Question`s that are false of the value; never modified
/// @param quiet the result of `NodeSystem.isQuiet`
/// @param down the result of `NodeSystem.isDown`
/// @param settled the result of `NodeSystem.isSettled`
/// @param heldUp the result of `NodeSystem.isHeldUp`
/// @param views for each question that reads only a projection of the value, the id of that
///   projection; see [ProjectionCache]
/// @param thrown the exceptions of per-node questions, if these count as violations
@SuppressWarnings("ArrayRecordComponent") // instances are never compared
record NodeFacts(
    BitSet falses,
    boolean quiet,
    boolean down,
    boolean settled,
    boolean heldUp,
    int[] views,
    List<Thrown> thrown) {}
