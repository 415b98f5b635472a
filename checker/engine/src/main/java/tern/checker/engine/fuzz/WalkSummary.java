package tern.checker.engine.fuzz;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import tern.checker.engine.Subject;
import tern.checker.engine.Text;
import tern.checker.engine.Warning;

/// The facts about a series of random walks on which its warnings depend.
///
/// @param longest the steps of the longest walk
/// @param limit the maximum number of steps in a walk
/// @param hasEnded whether a walk has run out of steps, or no limit would have let it end
/// @param isRemote whether other JVMs have taken the walks
public record WalkSummary(
    boolean hasSteps, List<String> longest, int limit, boolean hasEnded, boolean isRemote) {

  /// Whether a timer that is among the steps `taken` is set again, so that the walk cannot end.
  public static boolean hasPeriodicTimer(Subject subject, List<String> taken) {
    return IntStream.range(0, subject.steps())
        .mapToObj(subject::choice)
        .anyMatch(it -> it.kind() == Subject.Choice.Kind.TIMER && taken.contains(it.name()));
  }

  /// Returns a warning if no walk has taken a step, or the limit on steps has cut off every walk.
  public Optional<Warning> warning() {
    if (!hasSteps) {
      return Optional.of(Warning.of("no walk took a step, so only the start was checked"));
    }
    if (hasEnded || longest.size() < limit) {
      return Optional.empty();
    }
    return Optional.of(
        Warning.of(
            Text.format(
                "every walk ended at the limit on its steps (%,d), so no later state was checked",
                limit)));
  }
}
