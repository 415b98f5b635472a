package tern.engine.explore;

import java.util.OptionalInt;
import tern.engine.system.Question;

/// The result of checking one property ([Question]) in all expanded states.
///
/// @param holds whether the property is true in all states or, for a reachability goal, in at least
///   one
/// @param states the number of states in which the property is true. A property of steps is true in
///   a state if it allows every step from that state.
/// @param witness the number of the first state that violates an invariant, has a violating step,
///   or satisfies a reachability goal
public record QuestionResult(
    String name, Question.Kind kind, boolean holds, long states, OptionalInt witness) {}
