package tern.spec;

import java.util.Collection;
import java.util.HashMap;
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
import tern.spec.UncoveredOutcomes.Status;

/// Counts the states, edges and outcomes that a series of traces has covered, and those that the
/// spec offers in these states. It keeps the visited states, but not their successors, so the
/// counts survive when the [LazyGraph] empties its cache. Counting stops once these states take
/// about a quarter of the heap. Not thread-safe.
final class CoverageCount {
  /// The bytes that an entry of one of the sets takes, with its key but without its states.
  private static final int ENTRY_BYTES = 100;

  private final DriverUse use;
  private final LazyGraph graph;
  private final UncoveredOutcomes uncovered;
  private final long maxBytes;
  private final Set<Value> states = new HashSet<>();
  private final Set<Call> calls = new HashSet<>();
  private final Set<Outcome> outcomes = new HashSet<>();

  /// The other outcomes that the code may have taken.
  private final Set<Outcome> ambiguous = new HashSet<>();

  /// The visited states whose edges have yet to be counted.
  private final Set<Node> unexpanded = new LinkedHashSet<>();

  /// The names of the steps that have been taken, and of those that have been offered.
  private final Set<String> ran = new HashSet<>();

  private final Set<String> offered = new HashSet<>();

  /// The names of all actions that the steps have called.
  private final Set<String> called = new HashSet<>();

  /// Those of them that every explanation of some step has called, and the operators that need no
  /// method.
  private final Set<String> surelyCalled = new HashSet<>();

  private long coveredEdges;
  private long offeredEdges;
  private long offeredOutcomes;
  private long bytes;

  private record Call(Value from, ActionCall call) {}

  private record Outcome(Value from, Command command, Value to) {
    Outcome(Edge edge, Command command) {
      this(edge.from.state, command, edge.to.state);
    }
  }

  CoverageCount(DriverUse use, LazyGraph graph, long maxBytes) {
    this.use = use;
    this.graph = graph;
    this.uncovered = new UncoveredOutcomes(graph, this::status);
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

  /// Counts a step of the code. An outcome is covered only if no other outcome of the same call in
  /// the same state explains the step too.
  ///
  /// @param allowed the number of edges that the step could have taken
  /// @param matching the edges that agree with the step's result and observation
  void countStep(DriverClass driver, int allowed, List<Edge> matching) {
    var successors = new HashMap<Node, Node>();
    var withSeveral = new HashSet<Node>();
    for (var edge : matching) {
      if (!successors.computeIfAbsent(edge.from, _ -> edge.to).equals(edge.to)) {
        withSeveral.add(edge.from);
      }
    }
    for (var call : matching.getFirst().step.calls()) {
      if (!surelyCalled.contains(call.name())
          && matching.stream()
              .allMatch(it ->
                  it.step.calls().stream().anyMatch(other -> other.name().equals(call.name())))) {
        surelyCalled.add(call.name());
      }
    }
    boolean hadChoice = allowed > successors.size();
    matching.forEach(it -> countEdge(driver, it, hadChoice, withSeveral.contains(it.from)));
  }

  private void countEdge(DriverClass driver, Edge edge, boolean hadChoice, boolean isAmbiguous) {
    ran.add(edge.call().name());
    edge.step.calls().forEach(it -> called.add(it.name()));
    if (isExact() && unexpanded.remove(edge.from)) {
      countOffers(driver, edge.from);
    }
    if (!isExact()) {
      return;
    }
    var command = driver.command(edge);
    // A call counts if one of its outcomes is within the constraints, even if the code leaves them.
    if (edge.withinConstraints
        || offers(driver, edge.from)
            .anyMatch(it -> driver.command(it).call().equals(command.call()))) {
      if (calls.add(new Call(edge.from.state, command.call()))) {
        bytes += ENTRY_BYTES;
        coveredEdges++;
        use.note(ChoiceParameters.doubts(command, graph.signature(command.call().name())));
        if (hadChoice) {
          bytes += ENTRY_BYTES;
          uncovered.add(driver, edge);
        }
      }
    }
    if (edge.withinConstraints
        && (isAmbiguous ? ambiguous : outcomes).add(new Outcome(edge, command))) {
      bytes += 2 * ENTRY_BYTES; // with the command
      countState(edge.to);
    }
  }

  private Status status(DriverClass driver, Edge edge) {
    var outcome = new Outcome(edge, driver.command(edge));
    if (outcomes.contains(outcome)) {
      return Status.COVERED;
    }
    return ambiguous.contains(outcome) ? Status.AMBIGUOUS : Status.UNTAKEN;
  }

  long ambiguousOutcomes() {
    return ambiguous.stream().filter(it -> !outcomes.contains(it)).count();
  }

  /// Returns a sentence for each action with an uncovered outcome of a call that has been made.
  Stream<String> warnings() {
    return uncovered.warnings();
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
    offeredOutcomes += distinctOutcomes.size();
    use.countOffers(driver, edges);
    driver.edges(node).stream().filter(it -> !driver.performs(it)).forEach(this::noteCalls);
  }

  private void noteCalls(Edge edge) {
    edge.step.calls().forEach(it -> surelyCalled.add(it.name()));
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

  boolean mayHaveCalled(String operator) {
    return called.contains(operator);
  }

  /// Returns those of the spec's operators that no step is known to have called.
  List<String> notCalled(Collection<String> operators) {
    return operators.stream().filter(it -> !surelyCalled.contains(it)).sorted().toList();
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
