package tern.harness;

import static java.util.stream.Collectors.joining;

import java.util.List;
import tern.checker.engine.StateGraph;

/// What a [Check] has found.
///
/// @param graph every reachable state, and the steps between them; not all of them if a limit was
///   met after a violation
/// @param properties how many were checked
/// @param violations in the order of the properties; failures come first
public record Result<S, E>(
    StateGraph<S, E> graph, int properties, List<Violation<S, E>> violations) {

  public Result {
    violations = List.copyOf(violations);
  }

  /// Whether every property holds and no node has failed.
  public boolean holds() {
    return violations.isEmpty();
  }

  /// For tests: throws an [AssertionError] that shows each violation as a diagram, or says that
  /// there was no property to check.
  public Result<S, E> requireHolds() {
    if (!holds() || properties == 0) {
      throw new AssertionError("\n" + this);
    }
    return this;
  }

  /// The violations as diagrams, then how much was explored.
  @Override
  public String toString() {
    return violations.stream().map(it -> it + "\n").collect(joining())
        + "%,d states, %,d steps, depth %d%s: %s"
            .formatted(
                graph.size(),
                graph.transitions(),
                graph.depth(),
                graph.complete() ? "" : ", incomplete",
                verdict());
  }

  private String verdict() {
    if (!holds()) {
      return violations.size() + " violated";
    }
    return switch (properties) {
      case 0 -> "no property was checked: implement Promises, or pass properties to Check.of";
      case 1 -> "the property holds";
      default -> "all " + properties + " properties hold";
    };
  }
}
