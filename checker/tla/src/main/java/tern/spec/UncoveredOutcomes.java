package tern.spec;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.spec.LazyGraph.Edge;
import tern.spec.LazyGraph.Node;
import tern.tla.trace.Fields;

/// Warns of each action with an outcome that is not covered, although the driver has made its call.
///
/// Suppose that `Deliver` may take the message 1 or 2, and the driver has `deliver()`. That call
/// has two outcomes. If the code always takes 1, the other is *untaken*. If `observe` does not show
/// which it took, both are *ambiguous*. With `deliver(int m)`, there are two calls of one outcome
/// each. It does not matter how the spec has written the choice. Not thread-safe.
final class UncoveredOutcomes {
  /// The number of calls of one name from which a warning is worded.
  private static final int MAX_SAMPLES = 200;

  /// The evidence that the code has taken an outcome.
  enum Status {
    COVERED,
    /// The outcome has explained a step of the code, but only together with another one.
    AMBIGUOUS,
    UNTAKEN
  }

  private final LazyGraph graph;
  private final BiFunction<DriverClass, Edge, Status> status;

  /// The calls that may have an uncovered outcome, by their names.
  private final Map<String, Set<MadeCall>> open = new HashMap<>();

  /// A call that a driver has made in one state.
  private record MadeCall(DriverClass driver, Node from, ActionCall call) {
    /// Returns the edges that the call stands for. TLC needs longer to add their `choices`.
    List<Edge> outcomes(boolean choices) {
      return from.edges(choices || driver.mayTakeChoices).stream()
          .filter(it -> driver.performs(it) && driver.command(it).call().equals(call))
          .toList();
    }
  }

  UncoveredOutcomes(LazyGraph graph, BiFunction<DriverClass, Edge, Status> status) {
    this.graph = graph;
    this.status = status;
  }

  /// Notes that a driver has made the call of an edge, and that this call has several outcomes.
  void add(DriverClass driver, Edge edge) {
    var made = new MadeCall(driver, edge.from, driver.command(edge).call());
    open.computeIfAbsent(made.call().name(), _ -> new LinkedHashSet<>()).add(made);
  }

  Stream<String> warnings() {
    var gaps = new TreeMap<String, Gap>();
    for (var calls : open.values()) {
      int samples = 0;
      for (var each = calls.iterator(); each.hasNext() && samples < MAX_SAMPLES; ) {
        if (addGaps(each.next(), gaps)) {
          samples++;
        } else {
          each.remove();
        }
      }
    }
    return gaps.values().stream().map(Gap::sentence);
  }

  /// Adds a call's uncovered outcomes to the gaps of their actions, and returns whether it has any.
  private boolean addGaps(MadeCall made, Map<String, Gap> gaps) {
    var concerned = new LinkedHashSet<Gap>();
    for (var edge : made.outcomes(/* choices= */ false)) {
      var known = status.apply(made.driver(), edge);
      if (edge.withinConstraints && known != Status.COVERED) {
        var action = edge.call().name();
        // An unnamed branch of Next goes by the action that the driver performs for it.
        var gap =
            gaps.computeIfAbsent(action.equals("Next") ? made.call().name() : action, Gap::new);
        gap.isAmbiguous |= known == Status.AMBIGUOUS;
        concerned.add(gap);
      }
    }
    concerned.forEach(it -> it.add(made));
    return !concerned.isEmpty();
  }

  /// The parts of the warning about one action.
  private final class Gap {
    private final String action;
    private final Set<String> differences = new TreeSet<>();
    private boolean isAmbiguous;

    /// A method that would be told more than the present one; null if the spec must change for
    /// that.
    private @Nullable AdvisedMethod advice;

    Gap(String action) {
      this.action = action;
    }

    void add(MadeCall made) {
      var driver = made.driver();
      var edges = made.outcomes(/* choices= */ !graph.signature(action).choices().isEmpty());
      edges.forEach(it -> noteDifferences(driver, edges.getFirst(), it));
      if (edges.stream().map(it -> AdvisedMethod.input(it, driver.command(it))).distinct().count()
          > 1) {
        edges.stream()
            .filter(it -> it.call().name().equals(action))
            .forEach(it -> advise(driver, it));
      }
    }

    private void noteDifferences(DriverClass driver, Edge one, Edge other) {
      for (var variable : Fields.names(one.to.state)) {
        if (!Fields.get(one.to.state, variable).equals(Fields.get(other.to.state, variable))) {
          differences.add(variable);
        }
      }
      if (!Objects.equals(driver.command(one).result(), driver.command(other).result())) {
        differences.add("the result");
      }
    }

    private void advise(DriverClass driver, Edge edge) {
      if (advice == null) {
        advice =
            new AdvisedMethod(edge, driver.command(edge), graph.signature(action).parameters());
      }
      advice.add(edge.step.choicesOf(action));
    }

    String sentence() {
      var cure =
          advice == null
              ? "make the choice a parameter of %s, or each outcome an action of its own"
                  .formatted(action)
              : "write " + advice;
      var text =
          isAmbiguous
              ? "the driver cannot tell which outcome of %s the code took; they differ in %s. Return more from observe(), or %s."
              : "the code never took some outcomes of %s; they differ in %s. Unless the code may choose, %s.";
      return text.formatted(action, String.join(", ", differences), cure);
    }
  }
}
