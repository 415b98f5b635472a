package tern.checker.engine;

/// The cached results of all tests on one value of one node.
///
/// @param truths the per-node questions that the value satisfies, as a bit set
/// @param quiet the result of [NodeSystem#isQuiet]
/// @param down the result of [NodeSystem#isDown]
/// @param settled the result of [NodeSystem#isSettled]
/// @param heldUp the result of [NodeSystem#isHeldUp]
/// @param views the id of the value's view, for each [ViewAnswers]
@SuppressWarnings("ArrayRecordComponent") // instances are never compared
record NodeFacts(
    long truths, boolean quiet, boolean down, boolean settled, boolean heldUp, int[] views) {}
