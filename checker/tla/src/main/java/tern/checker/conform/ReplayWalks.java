package tern.checker.conform;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import tern.checker.conform.JavaGraph.Edge;
import tern.tla.ActionWeights;

/// Takes random walks through a [ComparedGraph]. Each walk gives new weights to the actions and to
/// their calls, and may switch some off. So one walk delays a certain message for long, and another
/// saves its faults for the end.
///
/// One walk at a time is long. Its length grows with the number of compared states, so that no
/// depth is out of reach.
final class ReplayWalks<S, E> {
  /// The length of a short walk, and the most steps that a long one takes without a new state.
  private static final int SHORT_LENGTH = 100;

  /// The number of turns that other walks take between two turns of the long one.
  private static final int SHORT_TURNS = 4;

  /// The number of compared states for which the next long walk gains one step.
  private static final int STATES_PER_STEP = 8;

  /// The most walks that take turns. There are fewer if they would share too few states to get far.
  private static final int MAX_TOGETHER = 16;

  /// The largest ratio between two weights that are switched on.
  private static final double SPREAD = 30;

  private final ComparedGraph<S, E> graph;
  private final int states;
  private final SplittableRandom random;
  private int fruitlessWalks;
  private int walksFromWaiting;

  /// The steps that change the state, for each state that a walk has left.
  private final Map<Integer, List<Option<E>>> options = new HashMap<>();

  private final Map<E, String> calls = new HashMap<>();

  /// A step with the names under which it is weighted.
  private record Option<E>(Edge<E> edge, String action, String call) {}

  /// Prepares walks that compare at most `states` states.
  ReplayWalks(ComparedGraph<S, E> graph, int states, long seed) {
    this.graph = graph;
    this.states = states;
    this.random = new SplittableRandom(seed);
  }

  /// Walks until a state fails, and returns whether one has. Several walks take turns, so that TLC
  /// evaluates the next state of one while the protocol is compared in that of another.
  boolean findFailure(List<Integer> starts) {
    int together = Math.clamp(states / SHORT_LENGTH, 1, MAX_TOGETHER);
    var walks = new ArrayList<Walk>();
    while (graph.size() < states) {
      while (walks.size() < together && !graph.waiting.isEmpty()) {
        walks.add(nextWalk(starts, /* isLong= */ walks.stream().noneMatch(it -> it.isLong)));
      }
      if (walks.isEmpty()) {
        return false;
      }
      var walk = walks.removeFirst();
      if (graph.at(walk.state).failure() != null) {
        return true;
      } else if (walk.goToNewState()) {
        walks.add(walk.isLong ? Math.min(SHORT_TURNS, walks.size()) : walks.size(), walk);
      }
    }
    return false;
  }

  /// Begins a walk, and takes it to a new state. After the nth walk that has found none, n walks
  /// begin in the oldest waiting states instead. So they soon reach all states of a small model.
  private Walk nextWalk(List<Integer> starts, boolean isLong) {
    if (walksFromWaiting == 0) {
      var walk = new Walk(starts.get(random.nextInt(starts.size())), isLong);
      if (walk.goToNewState()) {
        return walk;
      }
      walksFromWaiting = ++fruitlessWalks;
    }
    walksFromWaiting--;
    var walk = new Walk(graph.waiting.getFirst(), isLong);
    graph.request(walk.state);
    return walk;
  }

  private final class Walk {
    private final ActionWeights weights;
    private final boolean isLong;
    private int state;
    private int stepsLeft;

    Walk(int start, boolean isLong) {
      double shareOff = random.nextInt(3) / 4.0; // none, a quarter or half
      this.weights = new ActionWeights(random, SPREAD, () -> random.nextDouble() < shareOff);
      this.isLong = isLong;
      this.state = start;
      this.stepsLeft = isLong ? 2 * SHORT_LENGTH + graph.size() / STATES_PER_STEP : SHORT_LENGTH;
    }

    /// Takes steps up to a state that is not yet compared, and requests that. Returns false if the
    /// walk ends before.
    boolean goToNewState() {
      for (int taken = 0; graph.isCompared(state); taken++) {
        var steps = options.computeIfAbsent(state, ReplayWalks.this::optionsOf);
        if (steps.isEmpty() || stepsLeft-- == 0 || taken == SHORT_LENGTH) {
          return false;
        }
        double total = 0;
        for (var it : steps) {
          double weight = weights.of(it.action) * weights.of(it.call);
          total += weight;
          state = random.nextDouble() * total <= weight ? it.edge.target() : state;
        }
      }
      graph.request(state);
      return true;
    }
  }

  /// Sorts the steps, since TLC's order of the strings that a spec computes depends on earlier
  /// replays.
  private List<Option<E>> optionsOf(int state) {
    return graph.at(state).edges().stream()
        .filter(it -> it.target() != state)
        .map(it ->
            new Option<>(
                it,
                graph.comparison.protocol.action(it.event()),
                calls.computeIfAbsent(it.event(), event -> "call " + it.step().action())))
        .sorted(
            Comparator.<Option<E>, String>comparing(Option::call)
                .thenComparing(it -> it.edge.step().state()))
        .toList();
  }
}
