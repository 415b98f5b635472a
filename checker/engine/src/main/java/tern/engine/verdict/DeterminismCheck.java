package tern.engine.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.engine.system.Subject;
import tern.engine.text.Doubt;
import tern.engine.text.Warning;
import tern.engine.usercode.Watchdog;

/// Tests whether two replays of the same steps look the same to the fuzzer.
public final class DeterminismCheck {
  private static final int MAX_FURTHER_REPLAYS = 20;

  private DeterminismCheck() {}

  /// The parts of a state that the fuzzer can observe.
  ///
  /// @param enabled the names of the enabled steps
  /// @param skipsStep whether the step before this state was not enabled
  private record Observation(
      List<String> enabled, long outline, List<String> violated, boolean skipsStep) {
    static Observation of(Subject subject, boolean skipsStep) {
      var enabled = IntStream.range(0, subject.steps()).mapToObj(it -> subject.choice(it).name());
      return new Observation(enabled.toList(), subject.outline(), subject.violated(), skipsStep);
    }
  }

  /// Replays steps twice, and returns a doubt if the replays differ. If the first replay cannot
  /// take every step, the second may leave the walk in the same way by chance, so more follow.
  public static Optional<Warning> doubt(Subject subject, List<String> steps) {
    var first = observe(subject, steps);
    boolean hasLeftWalk = first.stream().anyMatch(Observation::skipsStep);
    return Stream.generate(() -> observe(subject, steps))
        .limit(hasLeftWalk ? MAX_FURTHER_REPLAYS : 1)
        .flatMap(other -> firstDifference(first, other).stream())
        .findFirst()
        .map(i ->
            "two replays of the same steps differed %s: %s; remove its use of real time, randomness or shared state"
                .formatted(i == 0 ? "at the start" : "after step " + i, diagnosis(subject)))
        .map(it -> Warning.doubt(Doubt.NONDETERMINISM, it));
  }

  private static Optional<Integer> firstDifference(List<Observation> one, List<Observation> other) {
    return IntStream.range(0, Math.min(one.size(), other.size()))
        .filter(i -> !one.get(i).equals(other.get(i)))
        .boxed()
        .findFirst();
  }

  /// Returns the clause that says that a subject is not deterministic.
  public static String diagnosis(Subject subject) {
    boolean isMutable = subject.save() == null;
    return "the %s is not deterministic".formatted(isMutable ? "simulation" : "protocol");
  }

  /// Observes the initial state and the state after each step. A step that is not enabled is
  /// skipped.
  private static List<Observation> observe(Subject subject, List<String> steps) {
    var observations = new ArrayList<Observation>();
    Watchdog.atStart();
    subject.reset();
    boolean skipsStep = false;
    for (int i = 0; i <= steps.size(); i++) {
      Watchdog.at(steps.subList(0, Math.min(i + 1, steps.size())));
      observations.add(Observation.of(subject, skipsStep));
      skipsStep = i < steps.size() && !takeIfEnabled(subject, steps.get(i));
    }
    subject.end();
    return observations;
  }

  private static boolean takeIfEnabled(Subject subject, String name) {
    int step = subject.find(name);
    if (step >= 0) {
      subject.take(step);
    }
    return step >= 0;
  }
}
