package tern.engine.fuzz;

/// A violation that one of the [EvaluatorWalks] has met, but that its replay has not shown, because
/// the system is not deterministic.
///
/// @param name the name of the violated property or of the failure
/// @param events the steps that the walk's thread had taken by then
/// @param state the last state of the walk
public record UnrepeatedViolation(String name, int steps, long events, Object state) {}
