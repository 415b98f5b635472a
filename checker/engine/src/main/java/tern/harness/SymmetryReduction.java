package tern.harness;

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
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Bounded;
import tern.checker.engine.CurrentViolations;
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
/// meets, and the second on a sample.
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

  /// Creates the reduction of a [StateMachine] or an [ActorSystem].
  ///
  /// @param given the function that chooses representatives, or null for the protocol's own
  /// @throws InvalidProtocolException if there is a liveness property, or no symmetry
  SymmetryReduction(
      NodeSystem<S, ?, ?, E> system,
      @Nullable UnaryOperator<S> given,
      List<Property<S>> properties,
      List<Predicate<S>> bounds) {
    for (var property : properties) {
      if (property.kind().isLiveness()) {
        throw new InvalidProtocolException(
            "symmetry reduction cannot check the liveness property " + property.name(),
            "check liveness without the reduction");
      }
      if (property.kind() == Property.Kind.EVERY_STEP) {
        throw new InvalidProtocolException(
            "symmetry reduction cannot check the property of steps " + property.name(),
            "check it without the reduction");
      }
    }
    this.system = system;
    this.realSteps = realSteps(system);
    this.representative = given != null ? given : declaredBy(system);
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
  private static <S> UnaryOperator<S> declaredBy(NodeSystem<S, ?, ?, ?> system) {
    return switch (system) {
      case Symmetric symmetric -> state -> (S) symmetric.representative(state);
      case ActorSystem actors -> new ActorSymmetry(actors);
      default ->
          throw new InvalidProtocolException(
              Guard.name(system) + " declares no symmetry", "implement Symmetric");
    };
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
        if (!outcome(it.test()::test, state).equals(outcome(it.test()::test, chosen))) {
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

  /// Returns the result of a function of the protocol, or the class of its exception.
  private static <S> Object outcome(Function<S, Object> function, S state) {
    try {
      return function.apply(state);
    } catch (Throwable e) {
      CurrentViolations.requireViolation(e);
      return e.getClass();
    }
  }

  /// Returns the steps that the unreduced search takes from a state; none if the protocol throws.
  @SuppressWarnings("unchecked") // the list is the result of realSteps
  private List<Step<S, E>> possibleSteps(S state) {
    Function<S, Object> steps =
        it ->
            Bounded.excludes(bounds, it) || failure(it).isPresent()
                ? List.of()
                : realSteps.apply(it);
    return outcome(steps, state) instanceof List<?> list ? (List<Step<S, E>>) list : List.of();
  }

  /// Tests the symmetry on states of random walks through the unreduced protocol, and on successors
  /// of states from all depths of `graph`, until time is up. Returns the number of distinct states
  /// tested.
  int test(StateGraph<S, E> graph) {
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
            .filter(it -> choose(it).equals(path.initial()))
            .findFirst()
            .orElseThrow();
    var steps = new ArrayList<Step<S, E>>();
    S real = start;
    S chosen = path.initial();
    for (var step : path.steps()) {
      var action = action(step.event());
      var match =
          possibleSteps(real).stream()
              .filter(it -> reduce(it.next()).equals(step.next()))
              .min(
                  Comparator.<Step<S, E>, Boolean>comparing(
                          it -> !Details.areSame(reduce(it.next()), step.next()))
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

  private InvalidProtocolException unmatched(Step<S, E> step, S state, S other) {
    var what = "only the first has a step like %s".formatted(StableText.name(step.event()));
    return broken(what, state, other);
  }

  private InvalidProtocolException broken(String what, S first, S second) {
    return new InvalidProtocolException(
        "the symmetry of %s does not hold: %s and %s count as equivalent, but %s"
            .formatted(Guard.name(system), text(first), text(second), what),
        system instanceof ActorSystem
            ? "treat the members of a symmetric group alike, and refer to them only by address"
            : "treat equivalent states alike, and give all of them the same representative");
  }

  private static String text(Object state) {
    return "(" + ValueFormat.components(state) + ")";
  }
}
