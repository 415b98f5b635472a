package tern.spec;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.conform.SpecEvaluator;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.NamedStep;
import tern.checker.tlc.SpecOutline;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.spec.DriverClass.Command;
import tern.tla.UserError;
import tern.tla.trace.Fields;

/// The state graph of a spec, which is expanded on demand and cached. The cache is emptied whenever
/// it fills about a quarter of the heap. This class is thread-safe.
final class LazyGraph {
  /// The bytes that a cached edge takes, apart from its state.
  private static final int EDGE_BYTES = 500;

  private final String name;
  private final Supplier<List<Value>> initial;
  private final Function<Value, List<NamedStep>> steps;
  private final @Nullable SpecEvaluator tlc;
  private final Map<Value, Node> nodes = new HashMap<>();
  private @Nullable List<Node> starts;
  private @Nullable SpecOutline outline;
  private @Nullable Set<String> listedActions;
  private @Nullable List<String> tlcWarnings;
  private long bytes;
  private int generation;
  private int holders;

  /// A step of the spec.
  static final class Edge {
    final NamedStep step;
    final Node from;
    final Node to;

    /// Whether the constraints admit the step.
    final boolean inside;

    /// The cache of [DriverClass#command].
    @Nullable Command command;

    private Edge(Node from, NamedStep step, Node to) {
      this.step = step.withState(to.state); // drops the step's own copy of the state
      this.from = from;
      this.to = to;
      this.inside = step.withinConstraints();
    }

    ActionCall call() {
      return step.action();
    }

    /// Whether a random behaviour may have this edge.
    boolean canBeDrawn() {
      return inside && !step.stutters();
    }
  }

  /// A state, with what is known about it.
  final class Node {
    final Value state;
    private Map<String, Value> values = Map.of();
    private @Nullable List<Edge> edges;

    private Node(Value state) {
      this.state = state;
    }

    /// Returns the edges, sorted by the names of their actions.
    List<Edge> edges() {
      var known = edges;
      return known != null ? known : expand(this);
    }

    /// Returns the edges if they are cached, and otherwise none.
    List<Edge> cachedEdges() {
      return Objects.requireNonNullElse(edges, List.of());
    }

    /// Returns the values of these variables, constants and state functions, and perhaps of others.
    Map<String, Value> values(Collection<String> names) {
      var known = values;
      return known.keySet().containsAll(names) ? known : evaluate(this, names);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Node that && state.equals(that.state);
    }

    @Override
    public int hashCode() {
      return state.hashCode();
    }
  }

  LazyGraph(SpecEvaluator tlc) {
    this.name = String.valueOf(tlc.module().getFileName());
    this.initial = tlc::starts;
    this.steps = tlc::namedSteps;
    this.tlc = tlc;
  }

  /// Creates a graph that has no TLA+ module, and so no constants or state functions.
  LazyGraph(String name, List<Value> initial, Function<Value, List<TraceStep>> steps) {
    this.name = name;
    this.initial = () -> initial;
    this.steps = state -> steps.apply(state).stream().map(NamedStep::of).toList();
    this.tlc = null;
  }

  String name() {
    return name;
  }

  @Nullable SpecEvaluator tlc() {
    return tlc;
  }

  /// Returns how often the cache has been emptied.
  int generation() {
    return generation;
  }

  synchronized List<Node> starts() {
    if (starts == null) {
      starts = initial.get().stream().distinct().map(it -> node(it, null)).toList();
    }
    if (starts.isEmpty()) {
      throw new UserError(name + " has no initial state: check its constants and constraints");
    }
    return starts;
  }

  synchronized SpecOutline outline() {
    if (outline == null) {
      outline = tlc == null ? new SpecOutline(Map.of(), Set.of(), false) : tlc.service().outline();
    }
    return outline;
  }

  /// Returns the names of the actions that the user wrote in `Next`; none for a spec in Java.
  synchronized Set<String> listedActions() {
    if (listedActions == null) {
      listedActions = tlc == null ? Set.of() : tlc.service().listedActions();
    }
    return listedActions;
  }

  /// Returns a sentence for each construct of the spec on which this TLC has a known bug.
  synchronized List<String> tlcWarnings() {
    if (tlcWarnings == null) {
      tlcWarnings =
          tlc == null ? List.of() : tlc.service().warnings().stream().map(it -> it + ".").toList();
    }
    return tlcWarnings;
  }

  /// Returns the names that [Node#values] accepts.
  Set<String> observables() {
    var names = new TreeSet<>(Fields.names(starts().getFirst().state));
    outline()
        .operators()
        .forEach((operator, it) -> {
          if (it.arity() == 0 && it.level() <= 1) {
            names.add(operator);
          }
        });
    if (tlc != null) {
      tlc.config().assignments().forEach(it -> names.add(it.name().text()));
    }
    return names;
  }

  /// Whether one of the [#observables] has the same value in all states.
  boolean isConstant(String name) {
    var operator = outline().operators().get(name);
    return operator != null
        ? operator.level() == 0
        : Fields.get(starts().getFirst().state, name).isEmpty();
  }

  /// Keeps TLC running, once it has started, until the matching call of [#release].
  synchronized void hold() {
    holders++;
  }

  synchronized void release() {
    if (--holders == 0 && tlc != null) {
      tlc.close();
    }
  }

  private synchronized List<Edge> expand(Node node) {
    if (bytes > Runtime.getRuntime().maxMemory() / 4) {
      nodes.values().forEach(it -> it.edges = null);
      nodes.clear();
      Objects.requireNonNull(starts).forEach(it -> nodes.put(it.state, it));
      bytes = 0;
      generation++;
    }
    var edges = new LinkedHashMap<List<?>, Edge>();
    for (var step : steps.apply(node.state)) {
      var to = node(step.state(), node.state);
      edges.putIfAbsent(List.of(step.calls(), to), new Edge(node, step, to));
    }
    bytes += (long) EDGE_BYTES * edges.size();
    node.edges =
        edges.values().stream().sorted(Comparator.comparing(it -> it.call().name())).toList();
    return node.edges;
  }

  private Node node(Value state, @Nullable Value before) {
    return nodes.computeIfAbsent(
        state,
        unused -> {
          bytes += size(state, before);
          return new Node(state);
        });
  }

  private synchronized Map<String, Value> evaluate(Node node, Collection<String> names) {
    var values = new HashMap<>(node.values);
    names.forEach(it -> Fields.get(node.state, it).ifPresent(value -> values.put(it, value)));
    var others = names.stream().filter(it -> !values.containsKey(it)).toList();
    if (!others.isEmpty()) {
      var found = Objects.requireNonNull(tlc).service().values(others, node.state).iterator();
      others.forEach(it -> values.put(it, found.next()));
      bytes +=
          others.stream().mapToLong(it -> size(Objects.requireNonNull(values.get(it)), null)).sum();
    }
    node.values = Map.copyOf(values);
    return node.values;
  }

  /// Estimates the bytes of those parts of a value that it does not share with `before`.
  @SuppressWarnings("ReferenceEquality") // an equal copy takes memory of its own
  private static long size(Value value, @Nullable Value before) {
    if (value == before) {
      return 0;
    }
    var parts = Fields.parts(value);
    var old = before == null ? List.<Value>of() : Fields.parts(before);
    long size = 48 + 4L * parts.size();
    for (int i = 0; i < parts.size(); i++) {
      size += size(parts.get(i), i < old.size() ? old.get(i) : null);
    }
    return size;
  }
}
