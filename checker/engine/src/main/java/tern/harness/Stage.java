package tern.harness;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.engine.declare.PropertyLists;
import tern.engine.explore.EarlyStop;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.explore.Stop;
import tern.engine.page.TraceFiles;
import tern.engine.report.Paper;
import tern.engine.report.TraceEnd;
import tern.engine.run.BriefFailure;
import tern.engine.run.Questions;
import tern.engine.system.Guard;
import tern.engine.system.Mistakes;
import tern.engine.text.Doubt;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.verdict.FieldWatch;
import tern.engine.verdict.IgnoredDeclarations;
import tern.engine.verdict.IgnoredDeclarations.Assumption;
import tern.engine.verdict.Judgement;
import tern.engine.verdict.PurityCheck;
import tern.engine.verdict.Skips;
import tern.engine.verdict.VacuousPasses;
import tern.harness.StageResult.Outcome;

/// A state from which a staged search goes on, with the trace that leads to it. Each search allows
/// only some events, and so gets deeper than a [Check] of the whole protocol.
///
/// ```java
/// Stage.of(new Raft(3))
///     .reach("s1 leads", among(s1, s2), world -> leads(world, s1))
///     .reach("s3 leads", among(s2, s3), world -> leads(world, s3))
///     .explore("the partition heals", event -> true)
///     .requireNoViolation();
/// ```
///
/// A search checks the invariants, but no properties of deadlock, reachability or liveness, which a
/// filter would falsify. A handler runs before its event is filtered, so its exception is a
/// violation under any filter. A stage is immutable, so several searches can branch off from it.
///
/// @param <S> a state
/// @param <E> an event
public final class Stage<S, E> {
  private final Position<S, ?, ?, E> position;
  private final Limits limits;

  /// The limits that the caller has set. A search that reaches any other is not decided.
  private final Set<Stop> chosenLimits;

  private final Skips skips;

  /// A search, by its name and the numbers of its first and last steps in the whole trace.
  private record Leg(String name, int first, int last) {
    @Override
    public String toString() {
      return (first == last ? "Step " + first : "Steps " + first + " to " + last) + ": " + name;
    }
  }

  /// A trace and the walk that has taken it. This record hides the types of nodes and messages.
  private record Position<S, N, M, E>(
      NodeSystem<S, N, M, E> protocol,
      List<Property<S>> invariants,
      List<String> unchecked,
      FieldWatch fields,
      Walk<S, N, M, E> walk,
      Path<S, E> path,
      List<Leg> legs) {

    /// Searches until an invariant or `goal` is false. The goal is the graph's last question.
    StateGraph<S, E> explore(
        Predicate<? super E> allowed, Property<S> goal, Limits limits, Skips skips) {
      var asked = invariants.stream().filter(it -> !skips.covers(it.name())).toList();
      return new Explorer(1)
          .catching()
          .stopping(new EarlyStop(Integer.MAX_VALUE, 0))
          .explore(
              Guard.only(legs.isEmpty() ? protocol : walk.ahead(), allowed),
              Questions.of(Copy.with(asked, goal)),
              limits,
              ExploreProgress.NONE);
    }

    Position<S, N, M, E> after(String name, Path<S, E> more) {
      var steps = Stream.concat(path.steps().stream(), more.steps().stream()).toList();
      var all = new ArrayList<>(legs);
      boolean continues = !legs.isEmpty() && legs.getLast().name.equals(name);
      all.add(new Leg(name, continues ? all.removeLast().first : path.length() + 1, steps.size()));
      return new Position<>(
          protocol,
          invariants,
          unchecked,
          fields,
          Walk.along(legs.isEmpty() ? Walk.all(protocol) : List.of(walk), more),
          new Path<>(legs.isEmpty() ? more.initial() : path.initial(), steps),
          all);
    }
  }

  private Stage(Position<S, ?, ?, E> position, Limits limits, Set<Stop> chosenLimits, Skips skips) {
    this.position = position;
    this.limits = limits;
    this.chosenLimits = chosenLimits;
    this.skips = skips;
  }

  /// Returns the stage whose searches begin in the protocol's initial states. They check the
  /// invariants that the protocol declares, and `properties`.
  ///
  /// @throws IllegalArgumentException as [Check#of] does, or if one of `properties` is about
  ///   deadlock, reachability or liveness
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only read
  public static <S, N, M, E> Stage<S, E> of(
      NodeSystem<S, N, M, E> protocol, Property<S>... properties) {
    var fields = PurityCheck.require(protocol);
    for (var it : properties) {
      Mistakes.require(isInvariant(it), "a Stage cannot check " + it.name(), "use Check");
    }
    var all = PropertyLists.all(protocol, List.of(properties));
    IgnoredDeclarations.refuse(protocol, all, Set.of(Assumption.BOUND));
    var invariants = all.stream().filter(Stage::isInvariant).toList();
    var unchecked =
        all.stream().filter(it -> !invariants.contains(it)).map(Property::name).toList();
    var walk = new Walk<>(protocol);
    return new Stage<>(
        new Position<>(
            protocol,
            invariants,
            unchecked,
            fields,
            walk,
            new Path<>(walk.state(), List.of()),
            List.of()),
        new Limits(100_000, Duration.ofMinutes(1), Runtime.getRuntime().maxMemory()),
        Set.of(),
        Skips.NONE);
  }

  private static boolean isInvariant(Property<?> property) {
    return property.kind() == Property.Kind.ALWAYS || property.kind() == Property.Kind.EVERY_STEP;
  }

  /// Returns this stage with another number of states at which each search from here on gives up
  /// (default: 100,000). A search that reaches the default is [not
  /// decided][StageResult#requireNoViolation].
  public Stage<S, E> maxStates(int states) {
    return within(new Limits(states, limits.time(), limits.heap()), Stop.STATES);
  }

  /// Returns this stage with another time after which each search from here on gives up (default:
  /// one minute); see [Check#maxTime]. A search that reaches the default is not decided.
  public Stage<S, E> maxTime(Duration time) {
    return within(new Limits(limits.states(), time, limits.heap()), Stop.TIME);
  }

  private Stage<S, E> within(Limits others, Stop chosen) {
    return new Stage<>(position, others, Copy.with(chosenLimits, chosen), skips);
  }

  /// Returns this stage without a property, or with a doubt accepted, in each search from here on;
  /// see [Check#skip].
  ///
  /// @throws tern.checker.engine.InvalidProtocolException if the name is unknown
  public Stage<S, E> skip(String name) {
    var more = skips.with(name);
    more.knowing(position.unchecked).requireKnown(PropertyLists.names(position.invariants));
    return new Stage<>(position, limits, chosenLimits, more);
  }

  /// Returns the state in which this stage's trace ends.
  public S state() {
    return position.path.last();
  }

  /// Returns the trace from an initial state, across all searches so far.
  public Path<S, E> path() {
    return position.path;
  }

  /// Like [#search], but returns the stage at the goal. Intended for tests.
  ///
  /// @throws AssertionError with the whole trace, if the search has any other outcome
  public Stage<S, E> reach(String name, Predicate<? super E> allowed, Predicate<S> goal) {
    return search(name, allowed, goal).requireReached();
  }

  /// Like [#search], but only looks for a violation.
  public StageResult<S, E> explore(String name, Predicate<? super E> allowed) {
    return search(name, allowed, state -> false);
  }

  /// Searches for the nearest state that satisfies `goal`, by steps whose events are `allowed`, and
  /// stops at the first violation.
  ///
  /// @param name the name of these steps in a failure. Successive searches may share a name.
  public StageResult<S, E> search(String name, Predicate<? super E> allowed, Predicate<S> goal) {
    var quoted = "\"" + name + "\"";
    var graph = position.explore(allowed, Property.always(quoted, goal.negate()), limits, skips);
    int goalIndex = graph.questions().size() - 1;
    // An invariant comes first, because a step from a bad state may throw as a consequence.
    for (int i = 0; i < goalIndex; i++) {
      var found = graph.witness(i).map(it -> after(name, it));
      if (found.isPresent()) {
        var property = graph.questions().get(i).name();
        var what = property + " does not hold" + found.get().when();
        return StageResult.violated(found.get(), property, what, null);
      }
    }
    for (var it : graph.caught()) {
      var end = after(name, graph.path(it.state()));
      var who = it.thrown().isOfProtocol() ? "the protocol" : it.thrown().property();
      var when = it.thrown().isOfProtocol() ? " in step " + (end.path().length() + 1) : end.when();
      var what = "%s throws%s: %s".formatted(who, when, it.thrown().description());
      return StageResult.violated(end, it.thrown().name(), what, it.thrown().exception());
    }
    for (var it : graph.failures().entrySet()) {
      var end = after(name, graph.path(it.getValue()));
      return StageResult.violated(end, it.getKey(), it.getKey(), null);
    }
    var reached = graph.witness(goalIndex).map(it -> after(name, it));
    if (reached.isPresent()) {
      return StageResult.reached(reached.get(), quoted + " is reached" + reached.get().when());
    }
    position.fields.requireUnchanged();
    var checked = quoted + ": no violation in " + Text.count(graph.expanded(), "state");
    var noMore =
        "; the allowed events lead to no more"
            + (graph.outside() > 0 ? " within the protocol's bound" : "");
    var unchecked =
        position.unchecked.isEmpty()
            ? ""
            : "; not checked: " + String.join(", ", position.unchecked);
    var judgement = new Judgement(/* isViolated= */ false, doubts(graph), skips);
    return graph.complete()
        ? StageResult.of(Outcome.EXHAUSTED, this, checked + noMore + unchecked, judgement)
        : StageResult.of(
            Outcome.LIMIT,
            this,
            checked + ", but the search stopped at its limit" + unchecked,
            judgement);
  }

  /// Returns the doubts about a search that has found neither its goal nor a violation.
  private List<Warning> doubts(StateGraph<S, E> graph) {
    var doubts = new ArrayList<Warning>();
    graph
        .stopped()
        .filter(it -> !chosenLimits.contains(it))
        .ifPresent(it -> doubts.add(Warning.unfinished(ofDefaultLimit(it))));
    graph.equalValuesDoubt().ifPresent(doubts::add);
    doubts.addAll(VacuousPasses.ofNetwork(position.protocol));
    if (position.invariants.isEmpty() && !position.unchecked.isEmpty()) {
      var text =
          "a Stage can check none of the protocol's properties; use Check, or add an invariant";
      doubts.add(Warning.doubt(Doubt.NO_PROPERTY, text));
    }
    return doubts;
  }

  private static String ofDefaultLimit(Stop limit) {
    return switch (limit) {
      case STATES ->
          "the search has reached the default limit on states; allow fewer events, or set maxStates";
      case TIME ->
          "the search has reached the default time limit; allow fewer events, or set maxTime";
      default -> "the search has filled the heap; allow fewer events, or set a lower maxStates";
    };
  }

  private Stage<S, E> after(String name, Path<S, E> more) {
    return new Stage<>(position.after(name, more), limits, chosenLimits, skips);
  }

  private String when() {
    return " after " + Text.count(path().length(), "step");
  }

  /// Returns an error for a test to throw if this stage is not as it should be. Its message has
  /// `explanation`, the names of the searches, the diagram and the command that opens the trace. In
  /// an assignment, it has only the last steps, `explanation` and the path of a page with the rest.
  public AssertionError failure(String explanation) {
    return failure(explanation, Optional.empty());
  }

  /// Like [#failure(String)], with the verdict of a search if `explanation` does not repeat it.
  AssertionError failure(String explanation, Optional<String> verdict) {
    var lines = new ArrayList<>(List.of("✗ " + Plain.of(explanation)));
    verdict.map(Plain::of).ifPresent(lines::add);
    var legs =
        position.legs.stream()
            .filter(it -> it.first <= it.last)
            .map(it -> Plain.of(it.toString()))
            .toList();
    var walk = position.walk.upToException(verdict.orElse(explanation));
    var end = new TraceEnd.Finite();
    String text;
    if (TraceFiles.writesPages()) {
      var said = new ArrayList<>(List.of("FAILED: " + explanation));
      verdict.filter(it -> !it.contains(explanation)).ifPresent(said::add);
      text = BriefFailure.of(walk.happenings(), path().length(), said);
    } else {
      text =
          legs.stream().map(it -> it + "\n").collect(joining())
              + walk.diagram(end, Paper.PLAIN)
              + String.join("\n", lines);
    }
    lines.addAll(legs);
    var saved = TraceFiles.save(position.protocol, position.invariants, path(), end, lines);
    return new AssertionError(("\n" + text + "\n" + saved).stripTrailing());
  }
}
