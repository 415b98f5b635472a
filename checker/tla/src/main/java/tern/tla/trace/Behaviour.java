package tern.tla.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;

/// An initial state and the steps from there, each with the state that it leads to.
///
/// @param repeated how many of the last steps are repeated for ever; 0 where nothing happens any
///   more, empty if nothing is said of what comes then
public record Behaviour(Value initial, List<Move> moves, OptionalInt repeated) {

  /// One step; the action is null if nobody has told it.
  public record Move(@Nullable Call call, Value next) {}

  public Behaviour {
    moves = List.copyOf(moves);
  }

  /// One that ends.
  public Behaviour(Value initial, List<Move> moves) {
    this(initial, moves, OptionalInt.empty());
  }

  /// The state after so many steps.
  public Value state(int steps) {
    return steps == 0 ? initial : moves.get(steps - 1).next();
  }

  /// The state at the end.
  public Value last() {
    return state(moves.size());
  }

  /// How many steps come before those that are repeated; all of them if none is.
  public int stem() {
    return moves.size() - repeated.orElse(0);
  }

  /// The same without steps in which nothing happens. Where all that is repeated is such steps,
  /// nothing happens any more.
  public Behaviour withoutStuttering() {
    List<Move> moving = new ArrayList<>();
    int before = 0;
    for (int i = 0; i < moves.size(); i++) {
      if (!moves.get(i).next().equals(state(i))) {
        moving.add(moves.get(i));
        before += i < stem() ? 1 : 0;
      }
    }
    int again = moving.size() - before;
    return new Behaviour(initial, moving, repeated.isEmpty() ? repeated : OptionalInt.of(again));
  }

  /// Why the last steps cannot be repeated as is said; empty if they can or nothing is said.
  Optional<String> whyNotRepeated() {
    return last().equals(state(stem()))
        ? Optional.empty()
        : Optional.of(
            "the last step does not close the loop: the final state differs from the state "
                + (stem() == 0 ? "at the start" : "after step " + stem()));
  }

  /// A trace that tells states, as it tells them.
  public static Behaviour of(Trace trace) {
    List<Move> moves = new ArrayList<>();
    Value initial = null;
    for (Step step : trace.steps()) {
      Value state = step.state();
      if (state == null) {
        throw new BadTrace(trace.file(), step.line(), "the trace contains no states");
      }
      if (initial == null) {
        initial = state;
      } else {
        moves.add(new Move(step.call(), state));
      }
    }
    if (initial == null) {
      throw new BadTrace(trace.file(), 1, "the trace has no steps");
    }
    Behaviour behaviour = new Behaviour(initial, moves, repeated(trace, moves.size()));
    behaviour
        .whyNotRepeated()
        .ifPresent(why -> {
          throw new BadTrace(trace.file(), trace.steps().getLast().line(), why);
        });
    return behaviour;
  }

  /// What a trace with so many steps says of those that are repeated, if it can be.
  static OptionalInt repeated(Trace trace, int steps) {
    int repeated = trace.repeated().orElse(0);
    if (repeated < 0 || repeated > steps) {
      throw new BadTrace(
          trace.file(),
          trace.line(),
          "the trace repeats its last %d steps, but has only %d".formatted(repeated, steps));
    }
    return trace.repeated();
  }
}
