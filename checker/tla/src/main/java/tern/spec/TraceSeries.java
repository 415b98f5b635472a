package tern.spec;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Internal;
import tern.spec.LazyGraph.Edge;
import tern.spec.LazyGraph.Node;

/// A series of traces on one spec. It counts what they cover, and keeps TLC running until it is
/// closed.
@Internal
public final class TraceSeries implements AutoCloseable {
  /// The weight of an action that is switched off. It runs only if no other is enabled.
  private static final double OFF = 1e-9;

  /// The largest ratio between the weights of two actions that are switched on.
  private static final double SPREAD = 30;

  final Spec spec;
  final DriverUse use = new DriverUse();
  private final int generation;
  private final Set<Node> states = new HashSet<>();
  private final Set<Edge> outcomes = new HashSet<>();

  /// The names of the steps that have been taken.
  private final Set<String> ran = new HashSet<>();

  /// The names of all actions that these steps have called.
  private final Set<String> called = new HashSet<>();

  private @Nullable DriverClass driver;
  private boolean failed;
  private volatile boolean open = true;
  private long traces;
  private long steps;

  TraceSeries(Spec spec) {
    this.spec = spec;
    this.generation = spec.graph.generation();
    spec.graph.hold();
  }

  /// Returns a random behaviour of up to `length` steps. Each draw gives the actions new weights,
  /// and most draws switch some actions off, as in swarm testing (Groce et al.). Otherwise an
  /// action such as a reset would keep the behaviours from going deep.
  public Behaviour draw(long seed, int length) {
    var random = new SplittableRandom(seed);
    double off = random.nextInt(3) / 4.0;
    Function<String, Double> weight =
        name -> random.nextDouble() < off ? OFF : Math.pow(SPREAD, random.nextDouble());
    var weights = new HashMap<String, Double>();
    var starts = spec.graph.starts();
    var start = starts.get(random.nextInt(starts.size()));
    var path = new ArrayList<Edge>();
    for (var at = start; path.size() < length; at = path.getLast().to) {
      var next = choose(at.edges(), name -> weights.computeIfAbsent(name, weight), random);
      if (next == null) {
        break;
      }
      path.add(next);
    }
    return new Behaviour(this, start, path);
  }

  /// Chooses an enabled action by its weight, and then any of its edges, in one pass.
  private static @Nullable Edge choose(
      List<Edge> edges, Function<String, Double> weights, SplittableRandom random) {
    Edge chosen = null;
    String action = null;
    double total = 0;
    int rivals = 0; // the edges of the chosen action so far
    for (var edge : edges) {
      var name = edge.call().name();
      if (edge.canBeDrawn() && !name.equals(action)) {
        action = name;
        double weight = weights.apply(name);
        total += weight;
        if (random.nextDouble() * total <= weight) {
          chosen = edge;
          rivals = 1;
        }
      } else if (edge.canBeDrawn()
          && chosen != null
          && name.equals(chosen.call().name())
          && random.nextInt(++rivals) == 0) {
        chosen = edge;
      }
    }
    return chosen;
  }

  void replay(Behaviour behaviour, Object driver) {
    Run.of(
        this,
        behaviour.start,
        driver,
        run -> {
          for (int i = 0; i < behaviour.size(); i++) {
            var stated = behaviour.stated.get(i);
            if (stated == null || !run.take(stated)) {
              run.follow(behaviour.edges.get(i));
            }
          }
        });
  }

  synchronized void countTrace(DriverClass driver, List<Node> starts) {
    this.driver = driver;
    states.addAll(starts);
    traces++;
  }

  /// Counts a step, which each of these edges explains.
  synchronized void countStep(List<Edge> edges) {
    steps++;
    for (var edge : edges) {
      if (!isExact() || outcomes.add(edge)) {
        ran.add(edge.call().name());
        edge.step.calls().forEach(it -> called.add(it.name()));
        states.addAll(isExact() && edge.inside ? List.of(edge.to) : List.of());
      }
    }
  }

  /// Whether the cache still holds all states of this series. If not, they are no longer counted.
  boolean isExact() {
    return generation == spec.graph.generation();
  }

  synchronized void countFailure() {
    failed = true;
  }

  /// Whether traces have been replayed, and none has failed.
  public synchronized boolean hasPassed() {
    return traces > 0 && !failed;
  }

  synchronized long steps() {
    return steps;
  }

  /// Returns what the traces so far have covered.
  public synchronized SpecCoverage coverage() {
    var methods = Objects.requireNonNull(driver, "no trace has been replayed");
    var taken = outcomes.stream().filter(it -> it.inside).toList();
    var offered =
        states.stream()
            .flatMap(it -> (isExact() ? it.edges() : it.cachedEdges()).stream())
            .filter(it -> it.inside && methods.performs(it))
            .toList();
    var made = calls(methods, List.copyOf(outcomes));
    made.retainAll(
        calls(methods, isExact() ? offered : taken)); // an outcome may leave a constraint
    var neverRan = new TreeSet<>(spec.graph.listedActions());
    offered.forEach(it -> neverRan.add(it.call().name()));
    neverRan.removeAll(ran);
    methods.actions().filter(it -> !called.contains(it)).forEach(neverRan::add);
    return new SpecCoverage(
        spec.graph.name(),
        new SpecCoverage.Counts(states.size(), made.size(), counts(methods, taken).outcomes()),
        isExact() ? counts(methods, offered) : null,
        traces,
        steps,
        new SpecCoverage.Gaps(
            List.copyOf(neverRan),
            use.leftToPerform(),
            use.omissions(methods, offered),
            use.warnings()));
  }

  /// Counts the distinct pairs of a state and a call, and their outcomes.
  private SpecCoverage.Counts counts(DriverClass methods, List<Edge> edges) {
    return new SpecCoverage.Counts(
        states.size(),
        calls(methods, edges).size(),
        edges.stream().map(it -> List.of(it.from, methods.command(it), it.to)).distinct().count());
  }

  private static Set<List<?>> calls(DriverClass methods, List<Edge> edges) {
    var calls = new HashSet<List<?>>();
    edges.forEach(it -> calls.add(List.of(it.from, methods.command(it).call())));
    return calls;
  }

  /// Prints the coverage, and its warnings on standard error.
  public void report() {
    coverage().print("");
  }

  boolean isOpen() {
    return open;
  }

  @Override
  public void close() {
    open = false;
    spec.graph.release();
  }
}
