package tern.harness;

import static tern.checker.engine.CurrentViolations.outcome;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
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
import tern.checker.engine.StateGraph;
import tern.checker.engine.Step;
import tern.checker.engine.Thrown;
import tern.checker.engine.guard.Guard;
import tern.checker.engine.guard.Watchdog;
import tern.checker.engine.reflect.Details;

/// A protocol under symmetry reduction: each state is replaced by its representative.
///
/// The verdicts carry over if every state has the same property values as its representative, and
/// steps to the same representatives. The first condition is tested for every state that the search
/// meets, and the second on a sample. Actors are not searched through this class, but reduced and
/// tested within the engine by an [ActorSymmetry]; this class then only restores their real paths.
final class SymmetryReduction<S, E> implements StateMachine<S, E>, Bounded<S> {
  /// The size of each of the two samples: from random walks, and from the search.
  private static final int SAMPLE = 1_000;

  private static final int WALK = 50;

  private final NodeSystem<S, ?, ?, E> system;
  private final UnaryOperator<S> representative;
  private final Function<S, List<Step<S, E>>> realSteps;
  private final List<S> realStarts;
  private final List<Predicate<S>> bounds;
  private final List<Property<S>> tests;
  private final @Nullable ActorSymmetry<?> ofActors;

  /// Creates the reduction of a [StateMachine] or an [ActorSystem].
  ///
  /// @param given the function that chooses representatives, or null for the protocol's own
  /// @throws InvalidProtocolException if there is no symmetry, or a property that it cannot check
  SymmetryReduction(
      NodeSystem<S, ?, ?, E> system,
      @Nullable UnaryOperator<S> given,
      List<Property<S>> properties,
      List<Predicate<S>> bounds) {
    this.ofActors =
        given == null && !(system instanceof Symmetric) && system instanceof ActorSystem<?> actors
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
    this.realSteps = realSteps(system);
    this.representative = given != null ? given : declared();
    this.realStarts = Walk.all(system).stream().map(Walk::state).toList();
    this.bounds = bounds;
    this.tests = new ArrayList<>(properties);
    bounds.forEach(bound -> tests.add(Property.always("a bound", bound)));
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // both interfaces fix the types of states and events
  private static <S, E> Function<S, List<Step<S, E>>> realSteps(NodeSystem<S, ?, ?, E> system) {
    if (system instanceof StateMachine machine) {
      return state -> machine.steps(state);
    }
    if (system instanceof ActorSystem actors) {
      var walk = new Walk<>(actors);
      var known = new ConcurrentHashMap<>();
      return state -> {
        var world = (World) state;
        return walk.stepsFrom(world.nodes, world.links, world.purse, known);
      };
    }
    throw new InvalidProtocolException(
        "symmetry reduction needs a StateMachine or an ActorSystem", "");
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // a protocol is symmetric in its own state type
  private UnaryOperator<S> declared() {
    if (ofActors != null) {
      var symmetry = ofActors;
      return state -> (S) symmetry.representative((World) state);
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
  NodeSystem<S, ?, ?, E> searched(List<Predicate<S>> more) {
    return ofActors == null ? Guard.of(this) : Guard.reduced(system, more, ofActors);
  }

  @Override
  public S initial() {
    return initialStates().getFirst();
  }

  @Override
  public List<S> initialStates() {
    return Details.distinct(realStarts.stream().map(this::reduce));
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
  private S reduce(S state) {
    S chosen = choose(state);
    if (!Details.areSame(chosen, state)) {
      for (var it : tests) {
        if (!outcome(() -> it.test().test(state)).equals(outcome(() -> it.test().test(chosen)))) {
          throw broken(it.name() + " has different values", state, chosen);
        }
      }
      if (!failure(state).equals(failure(chosen))) {
        throw broken("the failure differs", state, chosen);
      }
    }
    return chosen;
  }

  private S choose(S state) {
    try {
      return Objects.requireNonNull(representative.apply(state), "it returned null");
    } catch (RuntimeException | AssertionError e) {
      if (e instanceof InvalidProtocolException) {
        throw e;
      }
      throw new InvalidProtocolException(
          "the symmetry's function fails for %s: %s"
              .formatted(text(state), Thrown.ofProtocol(e).description()),
          "");
    }
  }

  /// Returns the steps that the unreduced search takes from a state; none if the protocol throws.
  @SuppressWarnings("unchecked") // the list is the result of realSteps
  private List<Step<S, E>> possibleSteps(S state) {
    var steps =
        outcome(() ->
            Bounded.excludes(bounds, state) || failure(state).isPresent()
                ? List.of()
                : realSteps.apply(state));
    return steps instanceof List<?> list ? (List<Step<S, E>>) list : List.of();
  }

  /// Tests the symmetry on states of random walks through the unreduced protocol, and on successors
  /// of states from all depths of `graph`, until time is up. Returns the number of distinct states
  /// tested.
  int test(StateGraph<S, E> graph) {
    if (ofActors != null) { // the search has tested every state
      return Math.max(1, graph.expanded());
    }
    var random = new SplittableRandom(0);
    var tested = new HashSet<S>();
    for (int taken = 0; taken < SAMPLE; ) {
      S state = realStarts.get(random.nextInt(realStarts.size()));
      for (int i = 0; i < WALK && state != null; i++, taken++) {
        requireSameSuccessors(state, tested);
        if (Watchdog.isOverdue()) {
          return tested.size();
        }
        state = anySuccessor(state, random);
      }
    }
    for (long i = 0; i < SAMPLE && !Watchdog.isOverdue(); i++) {
      S state = anySuccessor(graph.state((int) (i * graph.size() / SAMPLE)), random);
      if (state != null) {
        requireSameSuccessors(state, tested);
      }
    }
    return tested.size();
  }

  private @Nullable S anySuccessor(S state, SplittableRandom random) {
    var steps = possibleSteps(state);
    return steps.isEmpty() ? null : steps.get(random.nextInt(steps.size())).next();
  }

  private void requireSameSuccessors(S state, Set<S> tested) {
    Watchdog.at("a random walk that tests the symmetry");
    if (tested.add(state)) {
      S chosen = reduce(state);
      if (!Details.areSame(chosen, state)) {
        var own = successors(state);
        var others = successors(chosen);
        requireMatched(own, state, others, chosen);
        requireMatched(others, chosen, own, state);
      }
    }
  }

  /// Returns the representatives of a state's successors, each with the first step to it.
  private Map<S, Step<S, E>> successors(S state) {
    var successors = new LinkedHashMap<S, Step<S, E>>();
    possibleSteps(state).forEach(step -> successors.putIfAbsent(reduce(step.next()), step));
    return successors;
  }

  private void requireMatched(Map<S, Step<S, E>> own, S state, Map<S, ?> others, S other) {
    own.forEach((next, step) -> {
      if (!others.containsKey(next)) {
        throw unmatched(step, state, other);
      }
    });
  }

  /// Returns the path of the unreduced protocol whose states have the representatives in `path`.
  Path<S, E> real(Path<S, E> path) {
    S start =
        realStarts.stream()
            .filter(it -> choose(it).equals(chosen(path.initial())))
            .findFirst()
            .orElseThrow();
    var steps = new ArrayList<Step<S, E>>();
    S real = start;
    S chosen = path.initial();
    for (var step : path.steps()) {
      var action = action(step.event());
      var next = chosen(step.next());
      var match =
          possibleSteps(real).stream()
              .filter(it -> reduce(it.next()).equals(next))
              .min(
                  Comparator.<Step<S, E>, Boolean>comparing(
                          it -> !Details.areSame(reduce(it.next()), next))
                      .thenComparing(it -> !action(it.event()).equals(action)))
              .orElse(null);
      if (match == null) {
        throw unmatched(step, chosen, real);
      }
      steps.add(match);
      real = match.next();
      chosen = step.next();
    }
    return new Path<>(start, steps);
  }

  /// Returns the representative of a state of the graph, which a collision of hashes may change.
  private S chosen(S stored) {
    return ofActors == null ? stored : choose(stored);
  }

  /// Like [#real(Path)], for a path whose last step a property of steps forbids.
  Path<S, E> real(Path<S, E> path, BiPredicate<S, S> allows) {
    var stem = real(new Path<>(path.initial(), path.steps().subList(0, path.length() - 1)));
    S last = stem.last();
    var forbidden =
        possibleSteps(last).stream()
            .filter(it -> !last.equals(it.next()))
            .filter(it -> outcome(() -> allows.test(last, it.next())).equals(false))
            .findFirst()
            .orElseThrow(() -> unmatched(path.steps().getLast(), path.state(stem.length()), last));
    return stem.then(List.of(forbidden));
  }

  private InvalidProtocolException unmatched(Step<S, E> step, S state, S other) {
    var what = "only the first has a step like %s".formatted(StableText.name(step.event()));
    return broken(what, state, other);
  }

  private InvalidProtocolException broken(String what, S first, S second) {
    return broken(system, what, text(first), text(second));
  }

  static InvalidProtocolException broken(
      NodeSystem<?, ?, ?, ?> system, String what, String first, String second) {
    return new InvalidProtocolException(
        "the symmetry of %s does not hold: %s and %s count as equivalent, but %s"
            .formatted(Guard.name(system), first, second, what),
        system instanceof ActorSystem
            ? "treat the members of a symmetric group alike, and refer to them only by address"
            : "treat equivalent states alike, and give all of them the same representative");
  }

  static String text(Object state) {
    return "(" + ValueFormat.components(state) + ")";
  }
}
