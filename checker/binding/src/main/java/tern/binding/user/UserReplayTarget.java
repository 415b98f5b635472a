package tern.binding.user;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.binding.spec.SpecMachine;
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
import tern.tla.translate.ByName;

/// Adapts a user's protocol to the [ReplayTarget] interface, so that traces can be replayed on it.
/// The adapter only moves forwards, with [#follow].
///
/// A trace may not determine the state of the class: `NodeSystem.state` may leave out the channels,
/// and different Java values may have the same TLA+ value. So the adapter follows every path that
/// fits the trace.
final class UserReplayTarget implements ReplayTarget {
  private final StateTranslation translation;
  private final ByName<Object, Object> eventNames;
  private final Origin origin;
  private final Value initial;
  private final @Nullable SpecMachine spec;
  private Value current;
  private int stepsFollowed;
  private boolean hasMerged;

  /// The paths that fit the trace so far, all of which end in the TLA+ value `current`.
  private List<Candidate> candidates;

  /// The steps from the `candidates`; null until they are needed.
  private @Nullable List<Extension> cachedExtensions;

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
        case NDJSON -> UserSteps.isOfSpec(trace) ? SPEC_LOG : CLASS;
        case OTHER -> UserSteps.isOfSpec(trace) ? MODEL_CHECKER : CLASS;
      };
    }

    boolean isModelChecker() {
      return this == MODEL_CHECKER || this == TLC_JSON;
    }
  }

  /// A path that fits the trace so far.
  ///
  /// @param state the Java state in which the path ends
  /// @param lastStep null if the path has only its initial state
  private record Candidate(
      Walk<Object, Object, Object, Object> walk, Object state, @Nullable Extension lastStep) {
    static Candidate initial(Walk<Object, Object, Object, Object> walk) {
      return new Candidate(walk, walk.state(), /* lastStep= */ null);
    }
  }

  /// A step that extends a candidate.
  ///
  /// @param walk the walk after the step
  /// @param step the step in Java values
  /// @param move the same step in TLA+ values
  /// @param number the number of the step in the trace
  private record Extension(
      Candidate before,
      Walk<Object, Object, Object, Object> walk,
      Step<Object, Object> step,
      ValuePath.Move move,
      int number) {
    Candidate after() {
      return new Candidate(walk, step.next(), this);
    }
  }

  /// Returns a target that starts in `begin` if that is an initial state of the protocol, and
  /// otherwise in the first initial state.
  static UserReplayTarget startingIn(UserBinding binding, Value begin) {
    var translation = StateTranslation.startingIn(binding, begin);
    return new UserReplayTarget(binding, begin, translation, UserSteps.NAMES, Origin.CLASS);
  }

  /// Returns a target on which `trace` can be replayed.
  static UserReplayTarget of(UserBinding binding, Trace trace) {
    var begin = trace.steps().getFirst().state();
    var translation = StateTranslation.of(binding, trace);
    return new UserReplayTarget(binding, begin, translation, UserSteps.NAMES, Origin.of(trace));
  }

  private UserReplayTarget(
      UserBinding binding,
      @Nullable Value begin,
      StateTranslation translation,
      ByName<Object, Object> eventNames,
      Origin origin) {
    var starts = Walk.all(binding.system());
    this.origin = origin;
    this.eventNames = eventNames;
    this.translation = translation;
    this.spec = binding.spec().orElse(null);
    var values = starts.stream().map(this::initialValue).toList();
    this.initial =
        values.stream()
            .filter(it -> begin != null && fits(begin, it))
            .findFirst()
            .orElse(values.getFirst());
    this.current = initial;
    this.candidates =
        starts.stream()
            .filter(walk -> initialValue(walk).equals(initial))
            .map(Candidate::initial)
            .toList();
  }

  private Value initialValue(Walk<Object, Object, Object, Object> start) {
    return translation.apply(start.state(), 0);
  }

  @Override
  public Value initial() {
    return initial;
  }

  @Override
  public List<ValuePath.Move> moves(Value state) {
    return moves(state, /* call= */ null);
  }

  @Override
  public List<ValuePath.Move> moves(Value state, @Nullable NamedCall call) {
    var matching = matching(call);
    if (matching.isEmpty()) {
      var _ = candidates.getFirst().walk.steps(); // an exception here is why the step is missing
    }
    return matching.stream().map(Extension::move).distinct().toList();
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
        || matching(call).stream().anyMatch(it -> it.move.next().equals(state));
  }

  /// Returns all steps from the candidates.
  private List<Extension> extensions() {
    if (cachedExtensions == null) {
      cachedExtensions = candidates.stream().flatMap(this::stepsFrom).toList();
    }
    return cachedExtensions;
  }

  /// Returns the steps whose action equals `call`, or else those that match its parameters. Returns
  /// all steps if the trace names no action.
  private List<Extension> matching(@Nullable NamedCall call) {
    var all = extensions();
    if (call == null) {
      return all;
    }
    var equal = all.stream().filter(it -> call.equals(it.move.call())).toList();
    var found = equal.isEmpty() ? all.stream().filter(it -> matches(call, it)).toList() : equal;
    return spec == null ? found : withOtherNames(spec, call, found);
  }

  /// Returns `found`, followed by one step to each further state that `call` reaches under another
  /// name. TLC and earlier releases may name a spec's step after another of the actions that it
  /// calls.
  private List<Extension> withOtherNames(
      SpecMachine machine, NamedCall call, List<Extension> found) {
    var from = (SpecState) candidates.getFirst().state();
    var missingStates =
        new HashSet<>(
            machine.successors(
                from,
                call,
                name -> origin.isModelChecker() ? name.all() : name.aliases().stream()));
    found.forEach(it -> missingStates.remove(it.step.next()));
    var steps = new ArrayList<>(found);
    for (var extension : extensions()) {
      if (missingStates.remove(extension.step.next())) {
        steps.add(extension);
      }
    }
    return steps;
  }

  /// Whether a step matches `call`, in which a spec may write records with its own tuples and tags.
  private boolean matches(NamedCall call, Extension extension) {
    var own = Objects.requireNonNull(extension.move.call());
    if (call.matches(own)) {
      return true;
    }
    if (origin == Origin.CLASS
        || !call.action().equals(own.action())
        || !(extension.step.event() instanceof Record event)) {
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

  private Stream<Extension> stepsFrom(Candidate before) {
    return before.walk.successors().stream()
        .map(it ->
            new Extension(
                before,
                it.walk(),
                it.step(),
                new ValuePath.Move(
                    UserSteps.call(it.step().event(), eventNames),
                    translation.apply(it.step().next(), stepsFollowed + 1)),
                stepsFollowed + 1));
  }

  @Override
  public void follow(@Nullable NamedCall call, Value next) {
    var fitting = matching(call).stream().filter(it -> it.move.next().equals(next)).toList();
    hasMerged |= fitting.stream().map(it -> it.step.next()).distinct().count() > 1;
    // A step of the trace that changes nothing need not be a step of the class.
    boolean keepsCandidates = next.equals(current) && (call == null || fitting.isEmpty());
    var distinct = new LinkedHashMap<Object, Candidate>();
    Stream.concat(
            fitting.stream().map(Extension::after),
            keepsCandidates ? candidates.stream() : Stream.of())
        .forEach(it -> distinct.putIfAbsent(it.walk.configuration(), it));
    candidates = distinct.values().stream().limit(Walk.MAX_ALTERNATIVES).toList();
    cachedExtensions = null;
    current = next;
    stepsFollowed++;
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
            .filter(it -> preferred.test(it.state()))
            .findFirst()
            .orElse(candidates.getFirst());
    var steps = new ArrayList<Step<Object, Object>>();
    while (at.lastStep != null && at.lastStep.number > skipped) {
      steps.add(at.lastStep.step);
      at = at.lastStep.before;
    }
    return new Path<>(at.state(), steps.reversed());
  }

  /// Converts a behaviour of the class's [TranslatedGraph] to a path of its Java states and events.
  static Path<Object, Object> javaPathOf(UserBinding binding, ValuePath behaviour) {
    StateTranslation translation = (state, _) -> UserSteps.stateInDiff(state);
    var target =
        new UserReplayTarget(
            binding, behaviour.initial(), translation, UserSteps.DIFF_NAMES, Origin.CLASS);
    behaviour.moves().forEach(move -> target.follow(move.call(), move.next()));
    return target.path(_ -> true);
  }
}
