package tern.engine.reduce;

import static tern.engine.system.CurrentViolations.outcome;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Bounded;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.engine.actors.ActorWorld;
import tern.engine.actors.DeadEnds;
import tern.engine.actors.StableText;
import tern.engine.explore.StateGraph;
import tern.engine.reflect.Details;
import tern.engine.report.ValueFormat;
import tern.engine.system.Guard;
import tern.engine.system.Mistakes;
import tern.engine.system.PropertyGuard;
import tern.engine.system.Thrown;
import tern.engine.trace.Interpreter;
import tern.engine.trace.Snapshot;
import tern.engine.usercode.Watchdog;
import tern.harness.ActorSystem;
import tern.harness.Property;
import tern.harness.StateMachine;
import tern.harness.Symmetric;
import tern.harness.Walk;

/// A protocol under symmetry reduction: each state is replaced by its representative.
///
/// The verdicts carry over if every state has the same property values as its representative, and
/// steps to the same representatives. The first condition is tested for every state that the search
/// meets, and the second on a [SymmetrySample]. Actors are not searched through this class, but
/// reduced and tested within the engine by an [ActorSymmetry]; this class then only restores their
/// real paths.
public final class SymmetryReduction<S, E> implements StateMachine<S, E>, Bounded<S> {
  private final NodeSystem<S, ?, ?, E> system;
  private final UnaryOperator<S> representative;
  private final Function<S, List<Step<S, E>>> realSteps;
  private final List<S> realStarts;
  private final List<Predicate<S>> bounds;

  /// The properties and the bounds, none of which may tell a state from its representative.
  private final List<Property<S>> tests;

  /// The symmetry of the groups of actors, or null if a function chooses the representatives.
  private final @Nullable ActorSymmetry<?> ofActors;

  /// Creates the reduction of a [StateMachine] or an [ActorSystem].
  ///
  /// @param given the function that chooses representatives, or null for the protocol's own
  /// @throws InvalidProtocolException if there is no symmetry, or a property that it cannot check
  public SymmetryReduction(
      NodeSystem<S, ?, ?, E> system,
      @Nullable UnaryOperator<S> given,
      List<Property<S>> properties,
      List<Predicate<S>> bounds) {
    boolean hasFunction = given != null || system instanceof Symmetric;
    this.ofActors =
        !hasFunction && system instanceof ActorSystem<?> actors
            ? new ActorSymmetry<>(actors)
            : null;
    for (var property : properties) {
      if (property.kind() == Property.Kind.EVERY_STEP && ofActors == null) {
        throw new InvalidProtocolException(
            "only the symmetry of a group of actors can check the property of steps "
                + property.name(),
            "check it without the reduction");
      }
    }
    this.system = system;
    this.realSteps = stepFunctionOf(system);
    this.representative = given != null ? given : declaredRepresentative();
    this.realStarts = Walk.all(system).stream().map(Walk::state).toList();
    this.bounds = bounds;
    this.tests = new ArrayList<>(properties);
    bounds.forEach(bound -> tests.add(Property.always("a bound", bound)));
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // both interfaces fix the types of states and events
  private static <S, E> Function<S, List<Step<S, E>>> stepFunctionOf(
      NodeSystem<S, ?, ?, E> system) {
    if (system instanceof StateMachine machine) {
      return state -> machine.steps(state);
    }
    if (system instanceof ActorSystem actors) {
      var interpreter = Interpreter.caching(Guard.of(actors), new ConcurrentHashMap<>());
      return state -> {
        var world = (ActorWorld) state;
        return interpreter.steps(Snapshot.of(world.nodes, world.links, world.unspent));
      };
    }
    throw Mistakes.withoutRemedy("symmetry reduction needs a StateMachine or an ActorSystem");
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // a protocol is symmetric in its own state type
  private UnaryOperator<S> declaredRepresentative() {
    if (ofActors != null) {
      var symmetry = ofActors;
      return state -> (S) symmetry.representative((ActorWorld) state);
    }
    if (system instanceof Symmetric symmetric) {
      return state -> (S) symmetric.representative(state);
    }
    throw new InvalidProtocolException(
        Guard.name(system) + " declares no symmetry", "implement Symmetric");
  }

  /// Returns the system for a search to explore.
  ///
  /// @param more the bounds in addition to those of the protocol
  public NodeSystem<S, ?, ?, E> searched(List<Predicate<S>> more) {
    return ofActors == null ? Guard.of(this) : Guard.reduced(system, more, ofActors);
  }

  /// Returns a property as that search must check it. Where a function chooses the representatives,
  /// an actor's step to an equivalent state seems to change nothing, but prevents a deadlock.
  public Property<S> searched(Property<S> property) {
    return ofActors == null && property.kind() == Property.Kind.NO_DEADLOCK
        ? new Property<>(
            property.name(), property.kind(), it -> canGoOn(it) || property.test().test(it))
        : property;
  }

  private boolean canGoOn(S state) {
    return realSteps.apply(state).stream()
        .anyMatch(step -> !DeadEnds.isIdle(step.event(), () -> step.next().equals(state)));
  }

  @Override
  public S initial() {
    return initialStates().getFirst();
  }

  @Override
  public List<S> initialStates() {
    return Details.distinct(realStarts.stream().map(this::reduce), Watchdog::noteProgress);
  }

  @Override
  public List<Step<S, E>> steps(S state) {
    return realSteps.apply(state).stream()
        .map(step -> new Step<>(step.event(), reduce(step.next())))
        .toList();
  }

  @Override
  public String action(E event) {
    return system.action(event);
  }

  @Override
  @SuppressWarnings("unchecked") // a state machine's only node has the whole state
  public Optional<String> failure(S state) {
    return system instanceof StateMachine<?, ?> machine
        ? ((StateMachine<S, E>) machine).failure(state)
        : Optional.empty();
  }

  @Override
  public List<Predicate<S>> bounds() {
    return bounds;
  }

  /// Returns a state's representative, and requires that no property tells the two apart.
  S reduce(S state) {
    S chosen = representativeOf(state);
    if (!Details.areSame(chosen, state)) {
      for (var it : tests) {
        var inState = outcome(() -> it.test().test(state));
        var inChosen = outcome(() -> it.test().test(chosen));
        if (!inState.equals(inChosen)) {
          throw broken(it.name() + " has different values", state, chosen);
        }
      }
      if (!failure(state).equals(failure(chosen))) {
        throw broken("the failure differs", state, chosen);
      }
    }
    return chosen;
  }

  private S representativeOf(S state) {
    try {
      return Objects.requireNonNull(representative.apply(state), "it returned null");
    } catch (RuntimeException | AssertionError e) {
      if (e instanceof InvalidProtocolException) {
        throw e;
      }
      throw Mistakes.withoutRemedy(
          "the symmetry's function fails for %s: %s"
              .formatted(text(state), Thrown.ofProtocol(e).description()));
    }
  }

  /// Returns the steps that the unreduced search takes from a state; none if the protocol throws.
  @SuppressWarnings("unchecked") // the list is the result of realSteps
  List<Step<S, E>> possibleRealSteps(S state) {
    Object stepsOrException = outcome(() -> isEnd(state) ? List.of() : realSteps.apply(state));
    return stepsOrException instanceof List<?> list ? (List<Step<S, E>>) list : List.of();
  }

  /// Whether a search goes no further than a state, as it is outside a bound or has a failure.
  private boolean isEnd(S state) {
    return PropertyGuard.excludes(bounds, state) || failure(state).isPresent();
  }

  /// Returns the initial states of the unreduced protocol.
  List<S> realStarts() {
    return realStarts;
  }

  /// Tests the symmetry after a search, and returns the number of distinct states tested.
  public int testSymmetry(StateGraph<S, E> graph) {
    if (ofActors != null) { // the search has tested every state
      return Math.max(1, graph.expanded());
    }
    return SymmetrySample.test(this, graph);
  }

  /// Returns the path of the unreduced protocol whose states have the representatives in `path`.
  public Path<S, E> realPath(Path<S, E> path) {
    S start =
        realStarts.stream()
            .filter(it -> representativeOf(it).equals(representativeOfStored(path.initial())))
            .findFirst()
            .orElseThrow();
    var steps = new ArrayList<Step<S, E>>();
    S real = start;
    S stored = path.initial();
    for (var step : path.steps()) {
      var match = matchingStep(real, step);
      if (match.isEmpty()) {
        throw unmatched(step, stored, real);
      }
      steps.add(match.get());
      real = match.get().next();
      stored = step.next();
    }
    return new Path<>(start, steps);
  }

  /// Returns a real step from a state that leads to the same representative as a step of the graph.
  /// It prefers a representative that is not only equal but the same, and then the same action.
  private Optional<Step<S, E>> matchingStep(S from, Step<S, E> stored) {
    var action = action(stored.event());
    var next = representativeOfStored(stored.next());
    Predicate<Step<S, E>> hasSameState = it -> Details.areSame(reduce(it.next()), next);
    Predicate<Step<S, E>> hasSameAction = it -> action(it.event()).equals(action);
    return possibleRealSteps(from).stream()
        .filter(it -> reduce(it.next()).equals(next))
        .min(preferring(hasSameState).thenComparing(preferring(hasSameAction)));
  }

  /// Returns the order that puts the values that satisfy a test first.
  private static <T> Comparator<T> preferring(Predicate<T> test) {
    return Comparator.comparing(it -> !test.test(it));
  }

  /// Returns the representative of a state of the graph, which a collision of hashes may change.
  private S representativeOfStored(S stored) {
    return ofActors == null ? stored : representativeOf(stored);
  }

  /// Like [#realPath], for a path whose last step a property of steps forbids.
  public Path<S, E> realPathToForbiddenStep(Path<S, E> path, BiPredicate<S, S> allows) {
    var stem = realPath(new Path<>(path.initial(), path.steps().subList(0, path.length() - 1)));
    S last = stem.last();
    var forbidden =
        possibleRealSteps(last).stream()
            .filter(it -> !last.equals(it.next()))
            .filter(it -> outcome(() -> allows.test(last, it.next())).equals(false))
            .findFirst()
            .orElseThrow(() -> unmatched(path.steps().getLast(), path.state(stem.length()), last));
    return stem.then(List.of(forbidden));
  }

  InvalidProtocolException unmatched(Step<S, E> step, S state, S other) {
    var difference = "only the first has a step like %s".formatted(StableText.name(step.event()));
    return broken(difference, state, other);
  }

  private InvalidProtocolException broken(String difference, S first, S second) {
    return brokenSymmetry(system, difference, text(first), text(second));
  }

  static InvalidProtocolException brokenSymmetry(
      NodeSystem<?, ?, ?, ?> system, String difference, String first, String second) {
    return new InvalidProtocolException(
        "the symmetry of %s does not hold: %s and %s count as equivalent, but %s"
            .formatted(Guard.name(system), first, second, difference),
        system instanceof ActorSystem
            ? "treat the members of a symmetric group alike, and refer to them only by address"
            : "treat equivalent states alike, and give all of them the same representative");
  }

  static String text(Object state) {
    return "(" + ValueFormat.components(state) + ")";
  }
}
