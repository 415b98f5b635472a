package tern.harness;

import static java.util.stream.Collectors.joining;

import java.util.List;
import tern.checker.engine.StateGraph;

/// The result of a [Check].
///
/// @param graph the reachable states and steps; incomplete if a limit was reached after a violation
///   was found
/// @param properties the number of properties checked
/// @param violations the fatal failures, then the violated properties in their order
public record Result<S, E>(
    StateGraph<S, E> graph, int properties, List<Violation<S, E>> violations) {

  public Result {
    violations = List.copyOf(violations);
  }

  /// Whether every property holds and no node has failed.
  public boolean holds() {
    return violations.isEmpty();
  }

  /// Returns this result if every property holds. Intended for tests.
  ///
  /// @throws AssertionError with a diagram of each violation, or if there was no property to check
  public Result<S, E> requireHolds() {
    if (!holds() || properties == 0) {
      throw new AssertionError("\n" + this);
    }
    return this;
  }

  /// Returns a diagram of each violation, followed by a summary line with the size of the graph.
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
