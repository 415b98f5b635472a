package tern.engine.liveness;

import java.util.List;
import tern.checker.engine.Path;
import tern.checker.engine.Step;

/// A counterexample to a liveness property: a fair behaviour in which an obligation never ends.
///
/// @param obligation the obligation that never ends
/// @param stem a shortest path to the start of the cycle
/// @param cycle the steps that repeat forever; empty if the behaviour stops because no fair step is
///   enabled
/// @param since the number of steps of `stem` after which the obligation is known to stay in
///   progress. For a [LivenessProblem.Response], these steps lead to a state that satisfies the
///   premise.
public record Lasso<S, E>(
    Obligation obligation, Path<S, E> stem, List<Step<S, E>> cycle, int since) {
  public Lasso {
    cycle = List.copyOf(cycle);
  }
}
