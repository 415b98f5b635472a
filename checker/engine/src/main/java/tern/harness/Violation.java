package tern.harness;

import java.util.List;
import tern.checker.engine.Internal;
import tern.checker.engine.Path;
import tern.checker.engine.Step;

/// A violated property or a fatal failure, with a counterexample. It is a shortest one, unless
/// [stale messages were dropped][Check#dropStaleMessages].
///
/// @param property the name of the property or failure
/// @param what a one-line description of the violation
/// @param path the steps from the initial state; empty for a `sometimes` property that was never
///   satisfied
/// @param cycle for a liveness violation, the steps that repeat forever after `path`
/// @param text the counterexample as a diagram, followed by the description
public record Violation<S, E>(
    String property, String what, Path<S, E> path, List<Step<S, E>> cycle, String text) {
  public Violation {
    cycle = List.copyOf(cycle);
  }

  /// Returns the path followed by one round of the cycle.
  @Internal
  public Path<S, E> withCycle() {
    return path.then(cycle);
  }

  @Override
  public String toString() {
    return text;
  }
}
