package tern.tla.tlc;

/// A progress report of a running TLC search.
///
/// @param distinct the number of distinct states found
/// @param generated the number of transitions taken plus the number of initial states
/// @param queue the number of states found but not yet expanded
/// @param depth the number of levels of the breadth-first search so far, counting the initial
///   states as one
/// @param seconds the time since the search began
public record Progress(long distinct, long generated, long queue, int depth, double seconds) {}
