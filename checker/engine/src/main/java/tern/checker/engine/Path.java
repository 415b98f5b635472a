package tern.checker.engine;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import tern.engine.Internal;

/// A finite trace: an initial state and the steps that follow it. Paths from a `StateGraph` are
/// shortest paths.
///
/// @param initial the first state
/// @param steps the steps in order; empty if the path ends in `initial`
public record Path<S, E>(S initial, List<Step<S, E>> steps) {
  public Path {
    steps = List.copyOf(steps);
  }

  /// Returns the number of steps.
  public int length() {
    return steps.size();
  }

  /// Returns the state in which the path ends.
  public S last() {
    return steps.isEmpty() ? initial : steps.getLast().next();
  }

  /// Returns the state after the first `taken` steps.
  @Internal
  public S state(int taken) {
    return taken == 0 ? initial : steps.get(taken - 1).next();
  }

  /// Returns this path, continued by `more`.
  @Internal
  public Path<S, E> then(List<Step<S, E>> more) {
    var all = new ArrayList<>(steps);
    all.addAll(more);
    return new Path<>(initial, all);
  }

  /// Returns the events, separated by commas.
  @Override
  public String toString() {
    return steps.isEmpty()
        ? "no step"
        : steps.stream().map(step -> String.valueOf(step.event())).collect(joining(", "));
  }
}
