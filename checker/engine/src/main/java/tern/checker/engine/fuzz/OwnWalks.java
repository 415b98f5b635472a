package tern.checker.engine.fuzz;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import tern.checker.engine.SelfWalking;
import tern.checker.engine.Subject;
import tern.checker.engine.usercode.Watchdog;

/// The walks that a [SelfWalking] system takes for one [Fuzzer]. A violation counts only once the
/// fuzzer has replayed its walk. Of the ordinary walks, those that feed the corpus go on beside
/// them.
final class OwnWalks {
  /// The number of the system's steps for each step of an ordinary walk.
  private static final int STEPS_PER_ORDINARY_STEP = 300;

  /// The number of the system's steps before the first ordinary walk, unless the run is short.
  private static final int FIRST_STEPS = 10_000;

  private final Fuzzer fuzzer;
  private final Subject subject;
  private final SelfWalking.Series<?> series;
  private final long firstSteps;

  /// The causes of the walks whose replay has shown a violation.
  private final Set<String> known = new HashSet<>();

  private long steps;

  /// False once the walks are [repetitive][SelfWalking.Batch#isRepetitive], or a replay has shown
  /// no violation, as it may if the system is not deterministic.
  private boolean isUseful = true;

  /// Prepares the walks of a fuzzer that may take `quota` steps in all.
  OwnWalks(Fuzzer fuzzer, Subject subject, SelfWalking.Series<?> series, long quota) {
    this.fuzzer = fuzzer;
    this.subject = subject;
    this.series = series;
    this.firstSteps = Math.min(FIRST_STEPS, quota / 2);
  }

  boolean isUseful() {
    return isUseful;
  }

  /// Returns the number of steps by which these walks are behind their share.
  long due() {
    long ordinarySteps = fuzzer.events - steps;
    return isUseful ? firstSteps + STEPS_PER_ORDINARY_STEP * ordinarySteps - steps : 0;
  }

  /// Has the system take up to `maxSteps` steps.
  void advance(int maxSteps) {
    Watchdog.at("unknown");
    var batch = series.take(maxSteps, known);
    steps += batch.steps();
    fuzzer.events += batch.steps();
    fuzzer.walks += batch.walks();
    fuzzer.walksCutOff += batch.cutOff();
    fuzzer.actions.addAll(batch.actions());
    isUseful = !batch.isRepetitive();
    if (!batch.suspect().isEmpty()) {
      fuzzer.nameStepsOnError(() -> replay(batch.suspect(), batch.cause()));
    }
  }

  private void replay(List<?> states, String cause) {
    long events = fuzzer.events;
    fuzzer.events -= states.size() - 1; // the replay counts these steps again
    fuzzer.reset();
    boolean isWhole = follow(states, fuzzer::take);
    fuzzer.events = events;
    if (subject.violated().isEmpty()) {
      isUseful = false;
    } else if (isWhole) {
      known.add(cause);
    }
  }

  /// Replays the longest walk, and returns its steps.
  List<String> longest() {
    var names = new ArrayList<String>();
    subject.reset();
    var unused =
        follow(
            series.longest(),
            step -> {
              names.add(subject.choice(step).name());
              subject.take(step);
            });
    return names;
  }

  /// Leads the subject from its start through the states of a walk. Returns false if it has no step
  /// to one of them.
  private boolean follow(List<?> states, IntConsumer take) {
    for (var state : states) {
      if (!subject.isIn(state)) {
        int step = subject.findTo(state);
        if (step == Subject.NO_STEP) {
          return false;
        }
        take.accept(step);
      }
    }
    return true;
  }
}
