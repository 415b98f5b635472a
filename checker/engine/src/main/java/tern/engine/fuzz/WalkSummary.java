package tern.engine.fuzz;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import tern.engine.text.Doubt;
import tern.engine.text.Warning;

/// The facts about a series of random walks on which its summary and its warnings depend.
///
/// @param longest the steps of the longest walk, apart from [EvaluatorWalks]
/// @param actions the actions that any walk has taken
/// @param isRemote whether other JVMs have taken the walks
public record WalkSummary(
    boolean hasSteps, List<String> longest, Set<String> actions, boolean isRemote) {
  /// Returns a doubt if no walk has taken a step.
  public Optional<Warning> warning() {
    return hasSteps
        ? Optional.empty()
        : Optional.of(
            Warning.doubt(
                    Doubt.NO_STEP,
                    "no walk took a step, so only the start was checked; make sure that a step is enabled there")
                .ofAbsence());
  }
}
