package tern.checker.engine;

import java.util.OptionalInt;

/// The result of one [Question] over all expanded states.
///
/// @param holds whether the question is true in all states or, for a reachability goal, in at least
///   one
/// @param states the number of states in which the question is true; for a step question, those in
///   which it allows every step
/// @param witness the number of the first state that violates an invariant, has a violating step,
///   or satisfies a reachability goal
public record Verdict(
    String name, Question.Kind kind, boolean holds, long states, OptionalInt witness) {}
