package tern.harness;

import static java.util.stream.Collectors.joining;

import java.util.List;
import tern.checker.engine.Internal;
import tern.checker.engine.StateGraph;
import tern.checker.engine.Text;

/// The result of a [Check].
///
/// @param graph the reachable states and steps; incomplete if a limit was reached after a violation
///   was found
/// @param properties the number of properties checked
/// @param violations the fatal failures, the exceptions, then the violated properties in their
///   order
/// @param undecided the names of the properties that are neither violated nor known to hold,
///   because the search stopped early, a node failed, a step or the property itself threw, or
///   symmetry reduction left out liveness
/// @param fairness the assumption under which the liveness properties were checked; empty if none
///   was checked
/// @param warnings a sentence for each likely mistake that leaves the verdicts valid, such as a
///   check that cannot fail, or a [Fairness] that matches no step
/// @param symmetrySample the number of states on whose steps the symmetry was tested; 0 without
///   [symmetry reduction][Check#symmetry()]
public record Result<S, E>(
    StateGraph<S, E> graph,
    int properties,
    List<Violation<S, E>> violations,
    List<String> undecided,
    String fairness,
    List<String> warnings,
    int symmetrySample) {

  /// Creates a result without warnings or symmetry reduction.
  public Result(
      StateGraph<S, E> graph,
      int properties,
      List<Violation<S, E>> violations,
      List<String> undecided,
      String fairness) {
    this(graph, properties, violations, undecided, fairness, List.of(), 0);
  }

  /// Creates a result in which every property is decided, and none is about liveness.
  public Result(StateGraph<S, E> graph, int properties, List<Violation<S, E>> violations) {
    this(graph, properties, violations, List.of(), "");
  }

  public Result {
    undecided = List.copyOf(undecided);
    violations = violations instanceof ResultBuilder.Traced ? violations : List.copyOf(violations);
    warnings = List.copyOf(warnings);
  }

  /// Returns the number of states within the bound, which TLC calls distinct states. The graph also
  /// has the [#cuts].
  public int states() {
    return graph.size() - cuts();
  }

  /// Returns the number of states outside the bound that the search has reached. Each was checked,
  /// but not explored further.
  public int cuts() {
    return graph.outside();
  }

  /// Whether the search is complete, every property holds and no node has failed.
  public boolean holds() {
    return violations.isEmpty() && graph.complete();
  }

  /// Returns this result if every property holds. Intended for tests. Prints any warnings on
  /// standard error, as a test that passes shows nothing else. Saves each counterexample for `tern
  /// page`.
  ///
  /// @throws AssertionError with a diagram of each violation, or if there was no property to check
  public Result<S, E> requireHolds() {
    if (!holds() || properties == 0) {
      var commands = violations instanceof ResultBuilder.Traced<?> it ? it.save.get() : "";
      var error = new AssertionError(("\n" + this + "\n" + commands).stripTrailing());
      graph.caught().forEach(it -> error.addSuppressed(it.thrown().exception()));
      throw error;
    }
    warnings.forEach(it -> System.err.println("Warning: " + Plain.of(it) + "."));
    return this;
  }

  /// Returns a diagram of each violation, followed by any warnings, assumed fairness and cuts, and
  /// a summary line with the size of the graph.
  @Override
  public String toString() {
    return violations.stream().map(it -> it + "\n").collect(joining()) + summary();
  }

  /// Returns the text that follows the diagrams.
  @Internal
  public String summary() {
    long cuts = graph.extent().outside();
    long states = graph.extent().size() - cuts;
    return warnings.stream().map(it -> "Warning: " + Plain.of(it) + ".\n").collect(joining())
        + (fairness.isEmpty() ? "" : "Liveness assumes " + Plain.of(fairness) + ".\n")
        + (cuts == 0
            ? ""
            : "The bound cut the search at %s, checked but not explored.\n"
                .formatted(Text.count(cuts, "further state")))
        + (symmetrySample == 0 ? "" : "States are counted up to symmetry.\n")
        + Text.format(
            "%s, %s, depth %d%s: %s",
            Text.count(states, "state"),
            Text.count(graph.transitions(), "step"),
            graph.depth(),
            graph.complete() ? "" : ", incomplete",
            verdict());
  }

  private String verdict() {
    if (!holds()) {
      return (violations.isEmpty() ? "no violation so far" : violations.size() + " violated")
          + (undecided.isEmpty() ? "" : "; not decided: " + Plain.of(String.join(", ", undecided)));
    }
    var scope = cuts() == 0 ? "" : " within the bound";
    return switch (properties) {
      case 0 ->
          graph.state(StateGraph.INITIAL) instanceof SelfDescribing
              ? "no property was checked: name an INVARIANT in the .cfg file"
              : "no property was checked: implement Promises, or pass properties to Check.of";
      case 1 -> "the property holds" + scope;
      default -> "all " + properties + " properties hold" + scope;
    };
  }
}
