package tern.spec;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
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
  private final long maxBytes;
  private final Set<Value> states = new HashSet<>();
  private final Set<Call> calls = new HashSet<>();
  private final Set<Outcome> outcomes = new HashSet<>();

  /// The visited states whose edges have yet to be counted.
  private final Set<Node> unexpanded = new LinkedHashSet<>();

  /// The names of the steps that have been taken, and of those that have been offered.
  private final Set<String> ran = new HashSet<>();

  private final Set<String> offered = new HashSet<>();

  /// The names of all actions that the steps have called.
  private final Set<String> called = new HashSet<>();

  private long offeredCalls;
  private long offeredOutcomes;
  private long bytes;

  private record Call(Value from, ActionCall call) {}

  private record Outcome(Value from, Command command, Value to) {}

  CoverageCount(DriverUse use, long maxBytes) {
    this.use = use;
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
    if (!isExact()) {
      return;
    }
    if (unexpanded.remove(edge.from)) {
      countOffers(driver, edge.from);
    }
    var command = driver.command(edge);
    // A call counts if one of its outcomes is within the constraints, even if the code leaves them.
    if (edge.withinConstraints
        || offers(driver, edge.from)
            .anyMatch(it -> driver.command(it).call().equals(command.call()))) {
      if (calls.add(new Call(edge.from.state, command.call()))) {
        bytes += ENTRY_BYTES;
      }
    }
    if (edge.withinConstraints
        && outcomes.add(new Outcome(edge.from.state, command, edge.to.state))) {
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
      distinctOutcomes.add(new Outcome(node.state, command, edge.to.state));
      offered.add(edge.call().name());
    }
    offeredCalls += distinctCalls.size();
    offeredOutcomes += distinctOutcomes.size();
    use.countOffers(driver, edges);
  }

  private static Stream<Edge> offers(DriverClass driver, Node node) {
    return node.edges().stream().filter(it -> it.withinConstraints && driver.performs(it));
  }

  SpecCoverage.Counts covered() {
    return new SpecCoverage.Counts(states.size(), calls.size(), outcomes.size());
  }

  /// Returns what the spec offers in the covered states; null if counting has stopped.
  SpecCoverage.@Nullable Counts offered(DriverClass driver) {
    if (!isExact()) {
      return null;
    }
    unexpanded.forEach(it -> countOffers(driver, it));
    unexpanded.clear();
    return new SpecCoverage.Counts(states.size(), offeredCalls, offeredOutcomes);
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
