package tern.checker.engine.liveness;

import java.util.List;
import tern.checker.engine.Path;
import tern.checker.engine.Step;

/// A counterexample to a liveness property: a weakly fair behaviour in which a task never ends.
///
/// @param task the task that never ends
/// @param stem a shortest path to the start of the cycle
/// @param cycle the steps that repeat forever; empty if the behaviour stops because no fair step is
///   enabled
public record Lasso<S, E>(Task task, Path<S, E> stem, List<Step<S, E>> cycle) {
  public Lasso {
    cycle = List.copyOf(cycle);
  }
}
