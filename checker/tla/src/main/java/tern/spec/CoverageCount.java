package tern.spec;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.spec.DriverClass.Command;
import tern.spec.LazyGraph.Edge;
import tern.spec.LazyGraph.Node;

/// Counts the states, edges and outcomes that a series of traces has covered, and those that the
/// spec offers in these states. It keeps the visited states, but not their successors, so the
/// counts survive when the [LazyGraph] empties its cache. Counting stops once these states take
/// about a quarter of the heap. Not thread-safe.
final class CoverageCount {
  /// The bytes that an entry of one of the sets takes, with its key but without its states.
  private static final int ENTRY_BYTES = 100;

  private final DriverUse use;
  private final UntakenChoices untaken;
  private final long maxBytes;
  private final Set<Value> states = new HashSet<>();
  private final Set<Call> calls = new HashSet<>();
  private final Set<Outcome> outcomes = new HashSet<>();

  /// The number of further edges for which a call of `perform` stands. It receives an action as
  /// version 1.2 has named it, and so may take several edges to one state at once.
  private final Map<Call, Integer> extraEdges = new HashMap<>();

  /// The visited states whose edges have yet to be counted.
  private final Set<Node> unexpanded = new LinkedHashSet<>();

  /// The names of the steps that have been taken, and of those that have been offered.
  private final Set<String> ran = new HashSet<>();

  private final Set<String> offered = new HashSet<>();

  /// The names of all actions that the steps have called.
  private final Set<String> called = new HashSet<>();

  private long coveredEdges;
  private long offeredEdges;
  private long offeredOutcomes;
  private long bytes;

  private record Call(Value from, ActionCall call) {}

  /// An outcome of a command. `written` tells apart the edges for which one `perform` stands.
  private record Outcome(Value from, Command command, @Nullable ActionCall written, Value to) {
    Outcome(Edge edge, Command command) {
      this(
          edge.from.state,
          command,
          command.isGeneral() ? edge.step.written() : null,
          edge.to.state);
    }
  }

  CoverageCount(DriverUse use, UntakenChoices untaken, long maxBytes) {
    this.use = use;
    this.untaken = untaken;
    this.maxBytes = maxBytes;
  }

  /// Whether everything so far has been counted.
  boolean isExact() {
    return bytes <= maxBytes;
  }

  void countState(Node node) {
    if (isExact() && states.add(node.state)) {
      unexpanded.add(node);
      bytes += ENTRY_BYTES + node.bytes;
    }
  }

  void countEdge(DriverClass driver, Edge edge) {
    ran.add(edge.call().name());
    edge.step.calls().forEach(it -> called.add(it.name()));
    if (isExact() && unexpanded.remove(edge.from)) {
      countOffers(driver, edge.from);
    }
    untaken.take(driver, edge);
    if (!isExact()) {
      return;
    }
    var command = driver.command(edge);
    // A call counts if one of its outcomes is within the constraints, even if the code leaves them.
    if (edge.withinConstraints
        || offers(driver, edge.from)
            .anyMatch(it -> driver.command(it).call().equals(command.call()))) {
      var call = new Call(edge.from.state, command.call());
      if (calls.add(call)) {
        bytes += ENTRY_BYTES;
        coveredEdges += 1 + extraEdges.getOrDefault(call, 0);
      }
    }
    if (edge.withinConstraints && outcomes.add(new Outcome(edge, command))) {
      bytes += 2 * ENTRY_BYTES; // with the command
      countState(edge.to);
    }
  }

  private void countOffers(DriverClass driver, Node node) {
    var edges = offers(driver, node).toList();
    var distinctCalls = new HashSet<ActionCall>();
    var distinctOutcomes = new HashSet<Outcome>();
    for (var edge : edges) {
      var command = driver.command(edge);
      distinctCalls.add(command.call());
      distinctOutcomes.add(new Outcome(edge, command));
      offered.add(edge.call().name());
    }
    offeredEdges += distinctCalls.size();
    countExtraEdges(driver, edges);
    if (distinctOutcomes.size() > distinctCalls.size()) {
      bytes += ENTRY_BYTES * untaken.offer(driver, edges);
    }
    offeredOutcomes += distinctOutcomes.size();
    use.countOffers(driver, edges);
  }

  private void countExtraEdges(DriverClass driver, List<Edge> edges) {
    var written = new HashMap<Call, List<Edge>>();
    for (var edge : edges) {
      var command = driver.command(edge);
      if (command.isGeneral() && edge.step.written() != null) {
        var call = new Call(edge.from.state, command.call());
        written.computeIfAbsent(call, unused -> new ArrayList<>()).add(edge);
      }
    }
    written.forEach((call, all) -> {
      if (all.stream().allMatch(it -> it.to.equals(all.getFirst().to))) {
        int extra = (int) all.stream().map(Edge::call).distinct().count() - 1;
        extraEdges.put(call, extra);
        offeredEdges += extra;
        bytes += ENTRY_BYTES;
      }
    });
  }

  private static Stream<Edge> offers(DriverClass driver, Node node) {
    return driver.edges(node).stream().filter(it -> it.withinConstraints && driver.performs(it));
  }

  SpecCoverage.Counts covered() {
    return new SpecCoverage.Counts(states.size(), coveredEdges, outcomes.size());
  }

  /// Returns what the spec offers in the covered states; null if counting has stopped.
  SpecCoverage.@Nullable Counts offered(DriverClass driver) {
    if (!isExact()) {
      return null;
    }
    unexpanded.forEach(it -> countOffers(driver, it));
    unexpanded.clear();
    return new SpecCoverage.Counts(states.size(), offeredEdges, offeredOutcomes);
  }

  int actionsRun() {
    return ran.size();
  }

  /// Returns the actions that are listed, offered or have a method, but have not run.
  List<String> neverRan(DriverClass driver, Set<String> listed) {
    var names = new TreeSet<>(listed);
    names.addAll(offered);
    names.removeAll(ran);
    driver.actions().filter(it -> !called.contains(it)).forEach(names::add);
    return List.copyOf(names);
  }
}
