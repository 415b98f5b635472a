package tern.checker.engine;

/// The cached results of all predicates on one local state (value) of one node.
///
/// @param truths a bit set of the per-node [Question]s that are true of the value
/// @param quiet the result of [NodeSystem#isQuiet]
/// @param down the result of [NodeSystem#isDown]
/// @param settled the result of [NodeSystem#isSettled]
/// @param heldUp the result of [NodeSystem#isHeldUp]
/// @param views for each question that reads only a projection of the value, the id of that
///   projection; see [ViewAnswers]
@SuppressWarnings("ArrayRecordComponent") // instances are never compared
record NodeFacts(
    long truths, boolean quiet, boolean down, boolean settled, boolean heldUp, int[] views) {}
