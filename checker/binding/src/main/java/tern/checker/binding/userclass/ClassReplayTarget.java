package tern.checker.binding.userclass;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.conform.ByName;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.harness.Walk;
import tern.tla.log.PartialValue;
import tern.tla.trace.NamedCall;
import tern.tla.trace.ReplayTarget;
import tern.tla.trace.Trace;
import tern.tla.trace.ValuePath;

/// Adapts a user's class to the [ReplayTarget] interface, so that traces can be replayed on it. The
/// adapter only moves forwards, with [#follow].
///
/// A trace may not determine the state of the class: `NodeSystem.state` may leave out the channels,
/// and different Java values may have the same TLA+ value. So the adapter follows every path that
/// fits the trace.
final class ClassReplayTarget implements ReplayTarget {
  private final StateTranslation translation;
  private final ByName<Object, Object> eventNames;
  private final Origin origin;
  private final Value initial;
  private final @Nullable SpecMachine spec;
  private Value current;
  private int followed;
  private boolean hasMerged;
  private List<Candidate> candidates;

  /// The steps from the `candidates`; null until they are needed.
  private @Nullable List<Candidate> successors;

  /// The producer of a trace, which decides how exactly its steps must match.
  private enum Origin {
    /// Tern has written the trace from the class.
    CLASS,
    /// The trace is in NDJSON, but has the names of the spec.
    SPEC_LOG,
    /// TLC, Apalache or Quint has written the trace from the spec.
    MODEL_CHECKER,
    /// TLC has written the trace as JSON, which has lists for sets and strings for keys.
    TLC_JSON;

    static Origin of(Trace trace) {
      return switch (trace.format()) {
        case TLC_JSON -> TLC_JSON;
        case NDJSON -> ClassSteps.isOfSpec(trace) ? SPEC_LOG : CLASS;
        case OTHER -> ClassSteps.isOfSpec(trace) ? MODEL_CHECKER : CLASS;
      };
    }

    boolean isModelChecker() {
      return this == MODEL_CHECKER || this == TLC_JSON;
    }
  }

  /// The last step of a path that fits the trace so far.
  ///
  /// @param before the rest of the path; null in an initial state, where `step` has no event
  /// @param number the number of the step in the trace
  private record Candidate(
      Walk<Object, Object, Object, Object> walk,
      @Nullable Candidate before,
      Step<Object, Object> step,
      ValuePath.Move move,
      int number) {
    static Candidate initial(Walk<Object, Object, Object, Object> walk, Value state) {
      var noStep = new Step<Object, Object>("", walk.state());
      return new Candidate(walk, null, noStep, new ValuePath.Move(null, state), 0);
    }
  }

  /// Returns a target that starts in `begin` if that is an initial state of the protocol, and
  /// otherwise in the first initial state.
  static ClassReplayTarget startingIn(ClassBinding binding, Value begin) {
    var translation = StateTranslation.startingIn(binding, begin);
    return new ClassReplayTarget(binding, begin, translation, ClassSteps.NAMES, Origin.CLASS);
  }

  /// Returns a target on which `trace` can be replayed.
  static ClassReplayTarget of(ClassBinding binding, Trace trace) {
    var begin = trace.steps().getFirst().state();
    var translation = StateTranslation.of(binding, trace);
    return new ClassReplayTarget(binding, begin, translation, ClassSteps.NAMES, Origin.of(trace));
  }

  private ClassReplayTarget(
      ClassBinding binding,
      @Nullable Value begin,
      StateTranslation translation,
      ByName<Object, Object> eventNames,
      Origin origin) {
    var starts = Walk.all(binding.system());
    this.origin = origin;
    this.eventNames = eventNames;
    this.translation = translation;
    this.spec = binding.machine().orElse(null);
    var values = starts.stream().map(walk -> translation.apply(walk.state(), 0)).toList();
    this.initial =
        values.stream()
            .filter(it -> begin != null && fits(begin, it))
            .findFirst()
            .orElse(values.getFirst());
    this.current = initial;
    this.candidates =
        starts.stream()
            .filter(walk -> translation.apply(walk.state(), 0).equals(initial))
            .map(walk -> Candidate.initial(walk, initial))
            .toList();
  }

  @Override
  public Value initial() {
    return initial;
  }

  @Override
  public List<ValuePath.Move> moves(Value state) {
    return moves(state, null);
  }

  @Override
  public List<ValuePath.Move> moves(Value state, @Nullable NamedCall call) {
    var named = named(call);
    if (named.isEmpty()) {
      var _ = candidates.getFirst().walk.steps(); // an exception here is why the step is missing
    }
    return named.stream().map(Candidate::move).distinct().toList();
  }

  @Override
  public boolean fits(Value recorded, Value state) {
    return recorded.equals(state)
        || (origin == Origin.TLC_JSON && PartialValue.isJsonOf(recorded, state));
  }

  @Override
  public String text(NamedCall call) {
    return call.plain();
  }

  /// Only a model checker's trace of a spec may have steps without effect that the class lacks.
  @Override
  public boolean mayStutter(Value state, NamedCall call) {
    return origin.isModelChecker()
        || named(call).stream().anyMatch(it -> it.move.next().equals(state));
  }

  /// Returns the successors whose action equals `call`, or else those that match its parameters.
  private List<Candidate> named(@Nullable NamedCall call) {
    if (successors == null) {
      successors = candidates.stream().flatMap(this::stepsFrom).toList();
    }
    if (call == null) {
      return successors;
    }
    var equal = successors.stream().filter(it -> call.equals(it.move.call())).toList();
    var named =
        equal.isEmpty() ? successors.stream().filter(it -> matches(call, it)).toList() : equal;
    if (spec == null) {
      return named;
    }
    // TLC and version 1.1 may name a step after another of the actions that it calls.
    var from = (SpecState) candidates.getFirst().step.next();
    var others =
        new HashSet<>(
            origin.isModelChecker()
                ? spec.successorsByAnyName(from, call)
                : spec.successorsByFormerName(from, call));
    named.forEach(it -> others.remove(it.step.next()));
    return Stream.concat(
            named.stream(), successors.stream().filter(it -> others.remove(it.step.next())))
        .toList();
  }

  /// Whether a step matches `call`, in which a spec may write records with its own tuples and tags.
  private boolean matches(NamedCall call, Candidate step) {
    var own = Objects.requireNonNull(step.move.call());
    if (call.matches(own)) {
      return true;
    }
    if (origin == Origin.CLASS
        || !call.action().equals(own.action())
        || !(step.step.event() instanceof Record event)) {
      return false;
    }
    if (origin.isModelChecker() && !call.hasPositionalParameters()) {
      // Quint also records the values that a step has picked for other actions.
      var used = new LinkedHashMap<>(call.parameters());
      used.keySet().retainAll(own.parameters().keySet());
      return new NamedCall(call.action(), used).matches(own);
    }
    var given = Value.record(call.named(List.copyOf(own.parameters().keySet())).parameters());
    return call.hasPositionalParameters()
        && ByName.inferringFromSample().apply(event, given).equals(given);
  }

  private Stream<Candidate> stepsFrom(Candidate before) {
    return before.walk.successors().stream()
        .map(it ->
            new Candidate(
                it.walk(),
                before,
                it.step(),
                new ValuePath.Move(
                    ClassSteps.call(it.step().event(), eventNames),
                    translation.apply(it.step().next(), followed + 1)),
                followed + 1));
  }

  @Override
  public void follow(@Nullable NamedCall call, Value next) {
    var fitting = named(call).stream().filter(it -> it.move.next().equals(next)).toList();
    hasMerged |= fitting.stream().map(it -> it.step.next()).distinct().count() > 1;
    boolean mayStutter = next.equals(current) && (call == null || fitting.isEmpty());
    var distinct = new LinkedHashMap<Object, Candidate>();
    Stream.concat(fitting.stream(), mayStutter ? candidates.stream() : Stream.of())
        .forEach(it -> distinct.putIfAbsent(it.walk.configuration(), it));
    candidates = distinct.values().stream().limit(Walk.MAX_ALTERNATIVES).toList();
    successors = null;
    current = next;
    followed++;
  }

  /// Whether a step so far has fitted several Java states, which have the same TLA+ value.
  boolean hasMerged() {
    return hasMerged;
  }

  /// Returns a path of Java states and events that fits the steps followed so far. It leaves out
  /// stuttering steps that the class does not have.
  ///
  /// @param preferred selects among several such paths by their last state
  Path<Object, Object> path(Predicate<Object> preferred) {
    return pathAfter(0, preferred);
  }

  /// Returns the part of the [#path] that follows the first `skipped` steps of the trace.
  Path<Object, Object> pathAfter(int skipped, Predicate<Object> preferred) {
    var at =
        candidates.stream()
            .filter(it -> preferred.test(it.step.next()))
            .findFirst()
            .orElse(candidates.getFirst());
    var steps = new ArrayList<Step<Object, Object>>();
    for (; at.before != null && at.number > skipped; at = at.before) {
      steps.add(at.step);
    }
    return new Path<>(at.step.next(), steps.reversed());
  }

  /// Converts a behaviour of the class's [TranslatedGraph] to a path of its Java states and events.
  static Path<Object, Object> javaPathOf(ClassBinding binding, ValuePath behaviour) {
    StateTranslation translation = (state, _) -> ClassSteps.stateInDiff(state);
    var target =
        new ClassReplayTarget(
            binding, behaviour.initial(), translation, ClassSteps.DIFF_NAMES, Origin.CLASS);
    behaviour.moves().forEach(move -> target.follow(move.call(), move.next()));
    return target.path(_ -> true);
  }
}
