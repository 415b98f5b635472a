package tern.engine.diff;

import java.util.Optional;
import tern.checker.engine.Path;
import tern.checker.engine.Step;

/// A difference between two state graphs, called left and right. One instance stands for all steps
/// of one action that differ in the same way. It covers only steps that start in a shared state,
/// meaning a state that both graphs have.
///
/// @param states the number of shared states with this difference
/// @param path a shortest path that ends with one of these steps. It lies in the right graph for
///   [Kind#NEW], and otherwise in the left graph.
/// @param instead for [Kind#OTHER], the right graph's version of the path's last step
public record Change<S, E>(
    String action, Kind kind, long states, Path<S, E> path, Optional<Step<S, E>> instead) {

  /// The way in which a step differs between the two graphs.
  public enum Kind {
    /// The step exists in both graphs, but leads to different states.
    OTHER,
    /// The step exists only in the left graph.
    GONE,
    /// The step exists only in the right graph.
    NEW
  }
}
