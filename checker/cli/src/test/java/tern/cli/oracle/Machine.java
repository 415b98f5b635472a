package tern.cli.oracle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// A small, random, deterministic state machine. It is the reference for [MachineSpec], which
/// prints it as TLA+. Its states are numbered, and 0 is the initial one.
///
/// @param boxes the value of the spec's second variable in each state
/// @param edges the outcome of each call in each state that enables it
/// @param delegations the actions that behave like an earlier one in some states
public record Machine(
    List<Box> boxes, List<Action> actions, Map<Edge, Outcome> edges, List<Delegation> delegations) {
  /// The inputs and the results that an action may have.
  static final List<Integer> VALUES = List.of(1, 2);

  /// An action. Each is a method of [MachineDriver].
  public enum Action {
    Add(true, false),
    Offer(true, false),
    Poll(false, true),
    ReadNext(false, true),
    Get(true, true),
    Swap(true, true),
    Submit(false, false),
    MoveNext(false, false);

    final boolean hasInput;
    final boolean hasResult;

    Action(boolean hasInput, boolean hasResult) {
      this.hasInput = hasInput;
      this.hasResult = hasResult;
    }

    /// Returns the inputs, of which 0 stands for none.
    List<Integer> inputs() {
      return hasInput ? VALUES : List.of(0);
    }

    boolean hasParametersOf(Action other) {
      return hasInput == other.hasInput && hasResult == other.hasResult;
    }
  }

  /// A call in a state.
  public record Edge(int from, Action action, int input) {}

  /// The effect of a call. The result is 0 if the action has none.
  public record Outcome(int result, int to) {}

  record Delegation(Action action, Action target, Set<Integer> states) {}

  /// A value with a set, a function that may be empty, and a sequence.
  record Box(Set<Integer> tags, Map<String, Integer> slots, List<Integer> trail) {}

  public static Machine of(long seed) {
    var random = new SplittableRandom(seed);
    int states = random.nextInt(2, 5);
    var boxes = IntStream.range(0, states).mapToObj(_ -> box(random)).toList();
    var actions = new ArrayList<>(List.of(Action.values()));
    Collections.shuffle(actions, random);
    var machine =
        new Machine(
            boxes,
            actions.subList(0, random.nextInt(2, 6)),
            new LinkedHashMap<>(),
            new ArrayList<>());
    double density = random.nextDouble(0.3, 1);
    machine.actions.forEach(it -> machine.define(it, density, random));
    return machine.reachable().isEmpty() ? of(random.nextLong()) : machine;
  }

  private static Box box(RandomGenerator random) {
    var slots = new TreeMap<String, Integer>();
    some(List.of("a", "b"), random).forEach(it -> slots.put(it, pick(VALUES, random)));
    return new Box(new TreeSet<>(some(VALUES, random)), slots, some(VALUES, random));
  }

  private void define(Action action, double density, RandomGenerator random) {
    var earlier = actions.subList(0, actions.indexOf(action));
    var twin = earlier.stream().filter(action::hasParametersOf).findFirst();
    var delegated = new TreeSet<Integer>();
    if (twin.isPresent() && random.nextInt(4) > 0) {
      delegated.addAll(random.nextBoolean() ? states() : some(states(), random));
      delegations.add(new Delegation(action, twin.get(), delegated));
    }
    for (int from : states()) {
      for (int input : action.inputs()) {
        var own =
            new Outcome(
                action.hasResult ? pick(VALUES, random) : 0,
                random.nextInt(3) == 0 ? from : pick(states(), random));
        var outcome =
            delegated.contains(from)
                ? edges.get(new Edge(from, twin.orElseThrow(), input))
                : random.nextDouble() < density ? own : null;
        if (outcome != null) {
          edges.put(new Edge(from, action, input), outcome);
        }
      }
    }
  }

  public List<Integer> states() {
    return IntStream.range(0, boxes.size()).boxed().toList();
  }

  List<Edge> edgesFrom(int state) {
    return edges.keySet().stream().filter(it -> it.from == state).toList();
  }

  Outcome outcome(Edge edge) {
    return edges.getOrDefault(edge, new Outcome(0, edge.from));
  }

  /// Returns the edges of the reachable states.
  public Set<Edge> reachable() {
    var found = new LinkedHashSet<>(edgesFrom(0));
    for (var _ : states()) {
      List.copyOf(found).forEach(it -> found.addAll(edgesFrom(outcome(it).to)));
    }
    return found;
  }

  /// Returns a machine that differs from this one only in the outcome of one edge.
  Machine with(Edge edge, Outcome outcome) {
    var changed = new LinkedHashMap<>(edges);
    changed.put(edge, outcome);
    return new Machine(boxes, actions, changed, delegations);
  }

  public static <T> T pick(List<T> options, RandomGenerator random) {
    return options.get(random.nextInt(options.size()));
  }

  public static <T> List<T> some(List<T> options, RandomGenerator random) {
    return options.stream().filter(_ -> random.nextBoolean()).toList();
  }
}
