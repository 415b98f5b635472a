package tern.harness;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.engine.Internal;
import tern.engine.actors.ActorWorld;
import tern.engine.actors.DeadEnds;
import tern.engine.reflect.Details;
import tern.engine.report.Happening;
import tern.engine.report.Paper;
import tern.engine.report.SelfDescribing;
import tern.engine.report.SequenceDiagram;
import tern.engine.report.TraceEnd;
import tern.engine.report.TraceText;
import tern.engine.report.ValueFormat;
import tern.engine.system.Channels;
import tern.engine.system.Guard;
import tern.engine.trace.ChosenValues;
import tern.engine.trace.Interpreter;
import tern.engine.trace.Interpreter.Transition;
import tern.engine.trace.OnThrow;
import tern.engine.trace.PageSteps;
import tern.engine.trace.Snapshot;
import tern.engine.trace.StateLines;
import tern.engine.trace.StateParts;
import tern.engine.trace.ThrowingStep;
import tern.engine.trace.TransitionDescriber;

/// Executes a protocol step by step from an initial state. Unlike a state graph, it records for
/// each step the node that took it and the messages that it received and sent, so it can draw a
/// sequence diagram. Not thread-safe.
public final class Walk<S, N, M, E> {
  /// The maximum number of walks that are followed at once because they fit the same steps.
  @Internal public static final int MAX_ALTERNATIVES = 1_000;

  private final NodeSystem<S, N, M, E> system;
  private final Interpreter<S, N, M, E> interpreter;
  private final S initial;

  /// The initial state, if a diagram must show it: if there are several, or if no Java class
  /// defines it.
  private final @Nullable Snapshot<N, M> shownStart;

  private Snapshot<N, M> current;

  /// The last step, or null if the walk has taken none.
  private @Nullable TakenStep last;

  /// A step with its number from 1, linked to the steps before it. Copies of a walk share it.
  ///
  /// @param title the source of the step's title in a diagram
  /// @param chosen the source of the line about its handler's choices
  private record TakenStep(
      @Nullable TakenStep previous,
      Happening happening,
      Supplier<String> title,
      Supplier<Optional<String>> chosen,
      int number) {
    Happening named(String name) {
      var it = happening;
      var changes = Stream.concat(chosen.get().stream(), it.changes().stream()).toList();
      return new Happening(name, it.node(), it.received(), changes, it.sent(), it.fate());
    }
  }

  /// An enabled step, and a copy of the walk that has taken it.
  @Internal
  public record Successor<S, N, M, E>(Step<S, E> step, Walk<S, N, M, E> walk) {}

  /// Creates a walk in the initial state, or in the first one if there are several.
  public Walk(NodeSystem<S, N, M, E> system) {
    this(system, Channels.starts(Guard.of(system)), /* start= */ 0);
  }

  private Walk(NodeSystem<S, N, M, E> system, List<Channels.Start<N, M>> starts, int start) {
    this.system = Guard.of(system);
    this.interpreter = Interpreter.of(this.system);
    this.current =
        Snapshot.of(starts.get(start).nodes(), starts.get(start).links(), this.system.purse());
    this.initial = state();
    this.shownStart = starts.size() > 1 || initial instanceof SelfDescribing ? current : null;
  }

  /// Creates a copy of a walk that has taken one more step.
  private Walk(
      Walk<S, N, M, E> before,
      Happening step,
      Supplier<String> title,
      Supplier<Optional<String>> chosen,
      Snapshot<N, M> next) {
    this.system = before.system;
    this.interpreter = before.interpreter;
    this.initial = before.initial;
    this.shownStart = before.shownStart;
    this.current = next;
    this.last = new TakenStep(before.last, step, title, chosen, before.length() + 1);
  }

  /// Returns a new walk for each distinct initial state.
  public static <S, N, M, E> List<Walk<S, N, M, E>> all(NodeSystem<S, N, M, E> system) {
    var guarded = Guard.of(system);
    var starts = Channels.starts(guarded);
    return IntStream.range(0, starts.size()).mapToObj(i -> new Walk<>(guarded, starts, i)).toList();
  }

  /// Returns a walk that has taken all steps of `path` from the path's initial state.
  public static <S, N, M, E> Walk<S, N, M, E> along(
      NodeSystem<S, N, M, E> system, Path<S, E> path) {
    return along(all(system), path);
  }

  /// Returns one of `starts` if `path` is empty, or else a copy of one that has taken its steps.
  static <S, N, M, E> Walk<S, N, M, E> along(List<Walk<S, N, M, E>> starts, Path<S, E> path) {
    // A state may leave out the channels, so several walks can fit the first steps of a path.
    var walks = inState(path.initial(), starts.stream()).toList();
    if (walks.isEmpty()) {
      throw new IllegalArgumentException(
          "the path does not begin in an initial state: " + path.initial());
    }
    for (var step : path.steps()) {
      var next = new LinkedHashMap<Object, Walk<S, N, M, E>>();
      walks.forEach(
          walk -> walk.copiesAfter(step).forEach(it -> next.putIfAbsent(it.configuration(), it)));
      if (next.isEmpty()) {
        throw walks.getFirst().notEnabled(step);
      }
      walks = next.values().stream().limit(MAX_ALTERNATIVES).toList();
    }
    return walks.getFirst();
  }

  /// Returns a description of each step taken so far.
  @Internal
  public List<Happening> happenings() {
    return happeningsNamed(it -> it.happening().event());
  }

  private List<Happening> happeningsNamed(Function<TakenStep, String> name) {
    var happenings = new ArrayList<Happening>();
    for (var step = last; step != null; step = step.previous()) {
      happenings.add(step.named(name.apply(step)));
    }
    return List.copyOf(happenings.reversed());
  }

  /// Returns the steps taken so far as a diagram, which ends with the current state.
  ///
  /// @param repeated the number of steps at the end of the trace that repeat forever; 0 if the
  ///   trace stays in its last state forever, or negative if it simply ends
  @Internal
  public String diagram(int repeated, Paper paper) {
    return diagram(repeated < 0 ? new TraceEnd.Finite() : TraceEnd.forever(repeated), paper);
  }

  /// Returns the steps taken so far as a diagram of a trace with the given end.
  @Internal
  public String diagram(TraceEnd end, Paper paper) {
    var text = new TraceText(sequence(end), paper);
    var beginning = new ArrayList<String>();
    if (shownStart != null) {
      beginning.addAll(new ChosenValues(system).atStart(shownStart.nodes(), shownStart.messages()));
      if (last != null) {
        beginning.addAll(StateLines.of("Initial state", system, shownStart, initial, text.shown()));
      }
    }
    var title = last == null ? "Initial state" : "Final state";
    var ending = StateLines.of(title, system, current, initial, text.shown());
    var history = historyFailure();
    return text.write(beginning, ending) + history.orElse("");
  }

  /// Returns the diagram of the actors' operations, if they are not linearizable.
  private Optional<String> historyFailure() {
    return initial instanceof ActorWorld
        ? ((ActorWorld<?>) state()).historyFailure()
        : Optional.empty();
  }

  /// Returns the steps taken so far, to be drawn in any format.
  @Internal
  public SequenceDiagram sequence(TraceEnd end) {
    var names = IntStream.range(0, current.nodes().size()).mapToObj(system::name).toList();
    var titled = happeningsNamed(it -> it.title().get());
    return SequenceDiagram.of(names, system::isHiddenInDiagrams, titled, end);
  }

  /// Returns a walk whose diagram ends with the step that throws in the current state, if
  /// `conclusion` names its exception. A [StateMachine] throws before it names a step.
  @Internal
  public Walk<S, N, M, E> upToException(String conclusion) {
    return ThrowingStep.find(interpreter, current, conclusion)
        .map(step -> new Walk<>(this, step, step::event, Optional::empty, current))
        .orElse(this);
  }

  /// Returns the current state.
  public S state() {
    return current.state(system);
  }

  /// Returns the number of steps taken so far.
  private int length() {
    return last == null ? 0 : last.number();
  }

  /// Returns a value that is equal for two walks if their nodes, channels and budgets are.
  @Internal
  public Object configuration() {
    var parts = List.of(current.nodes(), current.messages(), current.budgets());
    return Guard.runsUserCode(system) ? Details.key(parts) : parts;
  }

  /// Whether the current state is within the protocol's [bounds][tern.checker.engine.Bounded].
  public boolean isWithinBound() {
    return interpreter.isWithinBound(current);
  }

  /// Whether the current state is within the protocol's bounds and has no fatal failure, but has no
  /// step that [prevents a deadlock][Property#noDeadlock()].
  public boolean isDeadEnd() {
    return interpreter.mayContinue(current, OnThrow.PROPAGATE)
        && successors(OnThrow.PROPAGATE).stream().allMatch(this::isIdle);
  }

  private boolean isIdle(Successor<S, N, M, E> successor) {
    return DeadEnds.isIdle(
        successor.step().event(), () -> successor.walk().configuration().equals(configuration()));
  }

  /// Says why the current state, which must be a [dead end][#isDeadEnd], is one.
  @Internal
  public String deadEndReason() {
    return DeadEnds.reason(/* hasIdleSteps= */ !successors().isEmpty());
  }

  /// Returns the steps that are enabled in the current state. A state outside the protocol's bounds
  /// has none, nor has a state with a [fatal failure][NodeSystem#failure].
  public List<Step<S, E>> steps() {
    return successors(OnThrow.PROPAGATE).stream().map(Successor::step).toList();
  }

  /// Returns the protocol with the current state as its only initial state.
  @Internal
  public NodeSystem<S, N, M, E> ahead() {
    return Guard.from(system, current.nodes(), current.messages(), current.budgets());
  }

  /// Returns the enabled steps, without those for which the protocol throws. These are the steps
  /// that [Check] follows.
  public List<Step<S, E>> possibleSteps() {
    return successors().stream().map(Successor::step).toList();
  }

  /// Returns the [#possibleSteps], each with a copy of this walk that has taken it.
  @Internal
  public List<Successor<S, N, M, E>> successors() {
    return successors(OnThrow.OMIT);
  }

  private List<Successor<S, N, M, E>> successors(OnThrow onThrow) {
    var successors = new ArrayList<Successor<S, N, M, E>>();
    var enabled = interpreter.enabled(current, onThrow);
    var outcomes = new HashMap<E, Integer>();
    enabled.forEach(it -> outcomes.merge(it.move().event(), 1, Integer::sum));
    for (var transition : enabled) {
      var event = transition.move().event();
      onThrow
          .result(() -> after(transition, outcomes.getOrDefault(event, 1)))
          .ifPresent(
              walk -> successors.add(new Successor<>(new Step<>(event, walk.state()), walk)));
    }
    return successors;
  }

  /// Takes one of the steps that [#steps] returns.
  ///
  /// @throws IllegalStateException if the step is not enabled
  public void take(Step<S, E> step) {
    var next = copiesAfter(step).findFirst().orElseThrow(() -> notEnabled(step));
    current = next.current;
    last = next.last;
  }

  private IllegalStateException notEnabled(Step<S, E> step) {
    var place = last == null ? "in the initial state" : "after step " + last.number();
    return new IllegalStateException(ValueFormat.stored(step.event()) + " is not enabled " + place);
  }

  /// Returns a copy of this walk for each transition that amounts to `step`.
  private Stream<Walk<S, N, M, E>> copiesAfter(Step<S, E> step) {
    var outcomes =
        interpreter.enabled(current, OnThrow.OMIT).stream()
            .filter(it -> it.move().event().equals(step.event()))
            .toList();
    return inState(
        step.next(),
        outcomes.stream()
            .flatMap(it -> OnThrow.OMIT.result(() -> after(it, outcomes.size())).stream()));
  }

  /// Returns those of `walks` whose state equals `state`. A walk comes later if its state is equal
  /// but [distinguishable][Details].
  private static <S, N, M, E> Stream<Walk<S, N, M, E>> inState(
      S state, Stream<Walk<S, N, M, E>> walks) {
    return walks
        .filter(it -> it.state().equals(state))
        .sorted(Comparator.comparing(it -> !Details.areSame(it.state(), state)));
  }

  /// Returns a copy of this walk that has taken a transition.
  ///
  /// @param outcomes the number of enabled transitions with the same event
  private Walk<S, N, M, E> after(Transition<N, M, E> transition, int outcomes) {
    var from = current;
    var outcome = interpreter.apply(from, transition, length() + 1);
    var happening = new TransitionDescriber<>(system).describe(from, transition, outcome);
    // Most actions of a spec have several outcomes, and its diagrams keep their names.
    Supplier<String> title =
        outcomes == 1 || initial instanceof SelfDescribing
            ? happening::event
            : () -> numbered(happening.event(), transition.move().event(), from, outcome.next());
    Supplier<Optional<String>> chosen =
        () ->
            new ChosenValues(system).inMove(from.nodes().get(transition.node()), transition.move());
    return new Walk<>(this, happening, title, chosen, outcome.next());
  }

  /// Adds the number by which the browser page and lessons tell an event's outcomes apart.
  private String numbered(String name, E event, Snapshot<N, M> from, Snapshot<N, M> to) {
    var next = new StateParts<>(to.nodes(), to.messages(), to.budgets());
    var steps =
        new PageSteps<>(system)
            .list(new StateParts<>(from.nodes(), from.messages(), from.budgets()))
            .steps();
    var outcomes =
        steps.stream().filter(it -> it.transition().move().event().equals(event)).toList();
    if (outcomes.stream().allMatch(it -> it.next().equals(next))) {
      return name;
    }
    var taken = outcomes.stream().filter(it -> it.next().equals(next)).findFirst();
    return taken.map(it -> it.title().withNumber(name)).orElse(name);
  }
}
