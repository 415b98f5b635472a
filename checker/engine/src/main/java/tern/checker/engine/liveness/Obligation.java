package tern.checker.engine.liveness;

/// A task: an operation that has begun and must eventually end. Equal tasks in different states are
/// the same operation.
///
/// @param property the name of the liveness property that requires the task to end
/// @param what a description of the task, for reports
public record Obligation(String property, String what) {}
