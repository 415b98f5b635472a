package tern.engine.liveness;

/// An obligation: an operation that has begun and must eventually end. Equal obligations in
/// different states are the same operation.
///
/// @param property the name of the liveness property that requires the obligation to end
/// @param what a description of the obligation, for reports
public record Obligation(String property, String what) {}
