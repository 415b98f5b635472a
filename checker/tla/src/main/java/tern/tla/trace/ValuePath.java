package tern.tla.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;

/// An initial state and a sequence of steps, each with its successor state.
///
/// @param repeated the number of steps at the end that repeat forever; 0 if the behaviour stays in
///   its last state forever; empty if nothing is known about what follows the last state
public record ValuePath(Value initial, List<Move> moves, OptionalInt repeated) {

  /// One step and its successor state. `call` is null if the action is unknown.
  public record Move(@Nullable NamedCall call, Value next) {}

  public ValuePath {
    moves = List.copyOf(moves);
  }

  /// Creates a finite behaviour.
  public ValuePath(Value initial, List<Move> moves) {
    this(initial, moves, OptionalInt.empty());
  }

  /// Returns the state after the given number of steps.
  public Value state(int steps) {
    return steps == 0 ? initial : moves.get(steps - 1).next();
  }

  /// Returns the last state.
  public Value last() {
    return state(moves.size());
  }

  /// Returns the number of steps before the loop, or of all steps if there is no loop.
  public int stem() {
    return moves.size() - repeated.orElse(0);
  }

  /// Returns a copy without the steps that leave the state unchanged. If the loop consists only of
  /// such steps, the copy stays in its last state forever.
  public ValuePath withoutStuttering() {
    List<Move> moving = new ArrayList<>();
    int inStem = 0;
    for (int i = 0; i < moves.size(); i++) {
      if (!moves.get(i).next().equals(state(i))) {
        moving.add(moves.get(i));
        inStem += i < stem() ? 1 : 0;
      }
    }
    int inLoop = moving.size() - inStem;
    return new ValuePath(initial, moving, repeated.isEmpty() ? repeated : OptionalInt.of(inLoop));
  }

  /// Checks that the loop at the end of this behaviour returns to the state in which the loop
  /// began. Returns an error message if it does not, and empty otherwise.
  Optional<String> whyNotRepeated() {
    return last().equals(state(stem()))
        ? Optional.empty()
        : Optional.of(
            "the last step does not close the loop: the final state differs from the state "
                + (stem() == 0 ? "at the start" : "after step " + stem()));
  }

  /// Converts a trace to a behaviour, taking its states and actions as written, without replaying
  /// them. Throws [TraceFormatException] if a step has no state.
  public static ValuePath of(Trace trace) {
    List<Move> moves = new ArrayList<>();
    Value initial = null;
    for (RecordedStep step : trace.steps()) {
      Value state = step.state();
      if (state == null) {
        throw new TraceFormatException(trace.file(), step.line(), "the trace contains no states");
      }
      if (initial == null) {
        initial = state;
      } else {
        moves.add(new Move(step.call(), state));
      }
    }
    if (initial == null) {
      throw new TraceFormatException(trace.file(), 1, "the trace has no steps");
    }
    ValuePath behaviour = new ValuePath(initial, moves, repeated(trace, moves.size()));
    behaviour
        .whyNotRepeated()
        .ifPresent(why -> {
          throw new TraceFormatException(trace.file(), trace.steps().getLast().line(), why);
        });
    return behaviour;
  }

  /// Returns how many steps at the end of `trace` repeat forever. Throws `TraceFormatException` if
  /// that is more than `steps`, the total number of steps.
  static OptionalInt repeated(Trace trace, int steps) {
    int repeated = trace.repeated().orElse(0);
    if (repeated < 0 || repeated > steps) {
      throw new TraceFormatException(
          trace.file(),
          trace.line(),
          "the trace repeats its last %s steps, but has only %s".formatted(repeated, steps));
    }
    return trace.repeated();
  }
}
