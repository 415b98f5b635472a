package tern.tla.log;

/// A property that a log violates, although the model allows the log's steps.
///
/// @param line the line on which the log first shows the violation
/// @param step the number of that line's step; 0 is the initial state
/// @param state a state that matches that line, and has the violation
public record LoggedViolation<S>(String property, int line, int step, S state) {}
