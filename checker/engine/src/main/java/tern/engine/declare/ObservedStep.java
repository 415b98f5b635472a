package tern.engine.declare;

import java.util.function.Supplier;

/// A step as a declaration of fairness sees it.
///
/// @param weaklyFair whether the protocol marks the step's move as fair, rather than optional
/// @param isFault whether the step is a fault of an unreliable network, and so none of the protocol
/// @param state returns the state from which the step is taken
public record ObservedStep(
    Object event,
    String action,
    int node,
    boolean weaklyFair,
    boolean isFault,
    Supplier<?> state) {}
