package tern.ceph.verify.check;

import static tern.ceph.model.claims.Established.NO_ASSERTION;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import tern.binding.report.PropertyReport;
import tern.checker.engine.Path;
import tern.engine.explore.StateGraph;
import tern.engine.system.Question;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;

/// Extracts property results and counterexamples from the kernel's state graph.
final class PropertyResults {
  private PropertyResults() {}

  static List<PropertyReport> properties(StateGraph<Cluster, Event> graph) {
    return graph.verdicts().stream()
        .map(verdict ->
            new PropertyReport(
                verdict.name(),
                verdict.kind().name().toLowerCase(Locale.ROOT),
                verdict.holds(),
                verdict.states(),
                graph.complete() || hasWitness(verdict.kind(), verdict.holds())))
        .toList();
  }

  /// Whether one state settles a verdict: it reaches a goal, or violates any other property.
  private static boolean hasWitness(Question.Kind kind, boolean holds) {
    return kind == Question.Kind.REACH ? holds : !holds;
  }

  /// Returns a shortest path to each violation, by the name of its property or assertion.
  private static Map<String, Path<Cluster, Event>> paths(StateGraph<Cluster, Event> graph) {
    var paths = new TreeMap<String, Path<Cluster, Event>>();
    graph.failures().forEach((name, state) -> paths.put(name, graph.path(state)));
    var verdicts = graph.verdicts();
    for (int i = 0; i < verdicts.size(); i++) {
      var verdict = verdicts.get(i);
      // A violation of NoAssertionInv is reported under the name of the assertion.
      if (verdict.kind() != Question.Kind.REACH && !verdict.name().equals(NO_ASSERTION)) {
        graph
            .witness(i)
            .filter(_ -> !verdict.holds())
            .ifPresent(path -> paths.put(verdict.name(), path));
      }
    }
    return paths;
  }

  /// Returns the violations, shortest trace first.
  static List<Counterexample> violations(StateGraph<Cluster, Event> graph) {
    return paths(graph).entrySet().stream()
        .map(it -> Counterexample.of(it.getKey(), it.getValue()))
        .sorted(Comparator.comparingInt(Counterexample::steps))
        .toList();
  }
}
