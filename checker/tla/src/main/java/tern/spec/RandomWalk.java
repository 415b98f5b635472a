package tern.spec;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import tern.checker.tlc.ActionCall;
import tern.spec.LazyGraph.Edge;
import tern.spec.LazyGraph.Node;
import tern.tla.ActionWeights;

/// Chooses the steps of one random behaviour.
///
/// Each walk gives the actions new weights, and most walks switch some actions off, as in swarm
/// testing (Groce et al.). Otherwise an action such as a reset would keep the walks from going
/// deep.
///
/// In some specs, calls such as timeouts and restarts are enabled from the start, and stay enabled
/// when they are made. They would interrupt nearly every exchange of messages. Once it has met such
/// a call, every other walk therefore prefers the calls that its own steps have enabled, the more
/// recently the better.
///
/// No benchmark in `bench.md` measures the constants here.
final class RandomWalk {
  /// The largest ratio between the weights of two actions that are switched on.
  private static final double SPREAD = 30;

  /// The weight of a call that the last step has enabled. Each walk draws one of these.
  private static final double[] PREFERENCES = {0, 0, 16 * SPREAD, 128 * SPREAD};

  /// The share of that weight that a call keeps each time it is made.
  private static final double AFTER_REPEAT = 1.0 / 16;

  private final SplittableRandom random;
  private final Node start;
  private final boolean choices;
  private final double preference;
  private final ActionWeights weights;
  private final Set<ActionCall> enabledAtStart = new HashSet<>();
  private final Map<ActionCall, Integer> timesMade = new HashMap<>();

  /// For each call that was enabled before the last step, for how many steps it had been enabled.
  private Map<ActionCall, Integer> ages = Map.of();

  /// Whether a call of the initial state was still enabled after the walk had made it.
  private boolean hasMetRepeatableCall;

  /// Begins a walk.
  ///
  /// @param choices whether the walk's edges must have their choices
  RandomWalk(Node start, SplittableRandom random, boolean choices) {
    this.choices = choices;
    this.random = random;
    this.start = start;
    double shareOff = random.nextInt(3) / 4.0; // none, a quarter or half
    this.weights = new ActionWeights(random, SPREAD, () -> random.nextDouble() < shareOff);
    this.preference = PREFERENCES[random.nextInt(PREFERENCES.length)];
    start.distinctEdges(choices).forEach(edge -> enabledAtStart.add(callOf(edge)));
  }

  /// Returns the edges of a walk of `length` steps, or of fewer if no step is left.
  List<Edge> take(int length) {
    var path = new ArrayList<Edge>();
    for (var at = start; path.size() < length; at = path.getLast().to) {
      var edges = at.distinctEdges(choices).stream().filter(Edge::canBeDrawn).toList();
      if (edges.isEmpty()) {
        break;
      }
      if (!path.isEmpty() && isRepeatable(callOf(path.getLast()), edges)) {
        hasMetRepeatableCall = true;
      }
      var alike = choose(edges).alike;
      path.add(alike.get(choices && alike.size() > 1 ? random.nextInt(alike.size()) : 0));
      if (preference > 0) {
        remember(edges, path.getLast());
      }
    }
    return path;
  }

  /// Returns the call by which the walk knows an edge, and all that are [Edge#alike].
  private ActionCall callOf(Edge edge) {
    return choices ? edge.alike.getFirst().callWithChoices() : edge.call();
  }

  private boolean isRepeatable(ActionCall made, List<Edge> next) {
    return enabledAtStart.contains(made) && next.stream().anyMatch(it -> callOf(it).equals(made));
  }

  /// Chooses an edge by its weight. The edges of an action share the action's weight.
  private Edge choose(List<Edge> edges) {
    var counts = edges.stream().collect(groupingBy(edge -> edge.call().name(), counting()));
    var chosen = edges.getFirst();
    double total = 0;
    for (var edge : edges) {
      var action = edge.call().name();
      double weight = weights.of(action) / counts.getOrDefault(action, 1L) + bonus(callOf(edge));
      total += weight;
      if (random.nextDouble() * total <= weight) {
        chosen = edge;
      }
    }
    return chosen;
  }

  /// Returns the extra weight of a call that the walk has enabled. It falls as the call is passed
  /// over. It soon vanishes if the call is repeated, so that the walk leaves a loop such as that of
  /// a heartbeat, or of borrowing an object and returning it.
  private double bonus(ActionCall call) {
    if (preference == 0 || !hasMetRepeatableCall || enabledAtStart.contains(call)) {
      return 0;
    }
    int age = ages.getOrDefault(call, 0);
    return preference / (1 + age) * Math.pow(AFTER_REPEAT, timesMade.getOrDefault(call, 0));
  }

  private void remember(List<Edge> enabled, Edge chosen) {
    var older = new HashMap<ActionCall, Integer>();
    enabled.forEach(edge -> older.put(callOf(edge), 1 + ages.getOrDefault(callOf(edge), 0)));
    ages = older;
    timesMade.merge(callOf(chosen), 1, Integer::sum);
  }
}
