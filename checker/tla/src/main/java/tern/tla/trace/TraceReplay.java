package tern.tla.trace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Diff;
import tern.checker.value.Difference;
import tern.checker.value.Value;

/// Replays a trace on a [ReplayTarget], up to the first step that the target cannot take.
///
/// A step that records its resulting state is accepted if the target can reach that state in one
/// step. If it also records an action, the target must use that action. A step without a state is
/// accepted if exactly one of the target's steps matches its action. A loop at the end of the trace
/// must return to the state in which it began.
public final class TraceReplay {

  /// The result of a replay.
  public sealed interface Outcome {
    /// Returns the replayed steps, with all actions and states filled in.
    ValuePath behaviour();
  }

  /// A successful replay: the target could take every step of the trace.
  public record Agreement(ValuePath behaviour) implements Outcome {}

  /// A failed replay. Either the target cannot take one of the trace's steps, or the trace's final
  /// loop does not return to the state in which that loop began.
  ///
  /// @param behaviour the steps that were replayed before the failure
  /// @param line the line of the failing step in the file
  /// @param step the number of the failing step; 0 for the initial state
  /// @param what the reason for the failure
  /// @param differences the differences between the trace's state (left) and the most similar state
  ///   that the target offers instead (right)
  /// @param correction the name of the correction of the model that explains the failure, or null
  ///   if none does
  public record Divergence(
      ValuePath behaviour,
      int line,
      int step,
      String what,
      List<Difference> differences,
      @Nullable String correction)
      implements Outcome {
    public Divergence {
      differences = List.copyOf(differences);
    }

    /// Creates a failure that no correction explains.
    public Divergence(
        ValuePath behaviour, int line, int step, String what, List<Difference> differences) {
      this(behaviour, line, step, what, differences, /* correction= */ null);
    }
  }

  /// The result of matching one step of the trace with the target's steps.
  private sealed interface Match {
    record Found(ValuePath.Move move) implements Match {}

    record Failed(Divergence divergence) implements Match {}
  }

  private final ReplayTarget target;
  private final List<ValuePath.Move> done = new ArrayList<>();

  private TraceReplay(ReplayTarget target) {
    this.target = target;
  }

  public static Outcome run(Trace trace, ReplayTarget target) {
    return new TraceReplay(target).replay(trace);
  }

  private Outcome replay(Trace trace) {
    List<RecordedStep> steps = trace.steps();
    Value state = target.initial();
    int first = 0;
    RecordedStep begin = steps.getFirst();
    if (trace.hasStates()) {
      first = 1; // the first entry is the initial state, and no step
      Value given = begin.state();
      if (given != null && !fits(given, state)) {
        return new Divergence(
            behaviour(),
            begin.line(),
            /* step= */ 0,
            "the initial state differs from the model's",
            differences(given, state));
      }
    }
    for (RecordedStep step : steps.subList(first, steps.size())) {
      switch (match(step, state)) {
        case Match.Found(var move) -> done.add(move);
        case Match.Failed(var divergence) -> {
          return divergence;
        }
      }
      state = done.getLast().next();
      target.follow(step.call(), state);
    }
    OptionalInt repeated = ValuePath.repeated(trace, done.size());
    return closed(new ValuePath(target.initial(), done, repeated), steps.getLast());
  }

  /// Returns the outcome of a replay in which every step succeeded. It is an [Agreement], unless
  /// the trace ends in a loop that does not return to the state in which the loop began.
  private Outcome closed(ValuePath behaviour, RecordedStep last) {
    Optional<String> why = behaviour.whyNotRepeated();
    return why.isEmpty()
        ? new Agreement(behaviour)
        : new Divergence(
            behaviour(),
            last.line(),
            done.size(),
            why.get(),
            Diff.between(behaviour.state(behaviour.stem()), behaviour.last()));
  }

  private ValuePath behaviour() {
    return new ValuePath(target.initial(), done);
  }

  /// Finds the target's move from `state` that matches a step.
  private Match match(RecordedStep step, Value state) {
    Value expected = step.state();
    NamedCall call = step.call();
    if (expected != null
        && fits(expected, state)
        && (call == null || target.mayStutter(state, call))) {
      return new Match.Found(new ValuePath.Move(call, state)); // a step in which nothing happens
    }
    List<ValuePath.Move> named = target.moves(state, step.call());
    List<ValuePath.Move> fitting =
        named.stream().filter(move -> expected == null || fits(expected, move.next())).toList();
    if (fitting.size() == 1 || (expected != null && !fitting.isEmpty())) {
      return new Match.Found(fitting.getFirst());
    }
    return new Match.Failed(explain(step, state, named));
  }

  /// Explains why a step cannot be replayed from `state`.
  ///
  /// @param named the target's moves that have the step's action
  private Divergence explain(RecordedStep step, Value state, List<ValuePath.Move> named) {
    Value expected = step.state();
    NamedCall call = step.call();
    if (named.isEmpty()) {
      String enabled = calls(target.moves(state));
      String why =
          call == null
              ? ""
              : target.whyDisabled(state, call).map(it -> ", because " + it).orElse("");
      return divergenceAt(
          step, text(call) + " is not enabled" + why + "; enabled: " + enabled, List.of());
    }
    if (expected == null) {
      String why =
          calls(named).equals(text(call))
              ? " has several outcomes, and the trace has no states to tell them apart"
              : " is ambiguous; it matches " + calls(named);
      return divergenceAt(step, text(call) + why, List.of());
    }
    ValuePath.Move nearest =
        named.stream()
            .min(Comparator.comparingInt(move -> differences(expected, move.next()).size()))
            .orElseThrow();
    String what =
        step.call() == null
            ? "no action leads to this state; the closest is " + text(nearest.call())
            : text(nearest.call()) + " leads to a different state";
    return divergenceAt(step, what, differences(expected, nearest.next()));
  }

  private boolean fits(Value expected, Value state) {
    return target.fits(expected, state);
  }

  private List<Difference> differences(Value expected, Value state) {
    return Diff.between(expected, target.recorded(state));
  }

  private Divergence divergenceAt(RecordedStep step, String what, List<Difference> differences) {
    return new Divergence(behaviour(), step.line(), done.size() + 1, what, differences);
  }

  private String text(@Nullable NamedCall call) {
    return call == null ? "a step" : target.text(call);
  }

  private String calls(List<ValuePath.Move> moves) {
    return moves.isEmpty()
        ? "nothing"
        : moves.stream()
            .map(move -> text(move.call()))
            .distinct()
            .collect(Collectors.joining(", "));
  }
}
