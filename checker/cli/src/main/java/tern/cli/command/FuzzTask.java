package tern.cli.command;

import java.util.List;
import tern.binding.Binding;
import tern.binding.FuzzTarget;
import tern.engine.verdict.Skips;
import tern.harness.Fault;
import tern.support.UserError;

/// The protocol that one run of `tern fuzz` works on, with the goal and the faults of that run.
///
/// @param predicate a predicate on states to search for instead of violations; empty for none
/// @param faults the kinds of network fault to inject
/// @param maxFaults the maximum number of network faults in a trace
public record FuzzTask(
    Binding<?, ?, ?> binding, String predicate, List<Fault> faults, int maxFaults, Skips skips) {
  public FuzzTask {
    if (skips.covers(predicate)) {
      throw new UserError("--skip names the predicate to search for; remove one of the two");
    }
  }

  /// Whether the run searches for violations, rather than for a state that satisfies a predicate.
  public boolean seeksViolations() {
    return predicate.isEmpty();
  }

  public FuzzTarget newTarget() {
    return binding.fuzz(predicate, faults, maxFaults, skips);
  }

  /// Returns the file from which `--replay` repeats a schedule.
  public StepsFile stepsFile(List<String> schedule) {
    return new StepsFile(binding.head(), faults, maxFaults, predicate, schedule);
  }
}
