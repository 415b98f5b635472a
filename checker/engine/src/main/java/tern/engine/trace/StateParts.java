package tern.engine.trace;

import java.util.List;

/// The parts from which a protocol builds a state.
///
/// @param nodes the value of each node
/// @param links the messages in each channel
/// @param budgets the amount that is left of each budget
public record StateParts<N, M>(List<N> nodes, List<List<M>> links, List<Integer> budgets) {}
