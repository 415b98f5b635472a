package tern.engine.fuzz;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import tern.engine.system.SelfWalking;
import tern.engine.system.Subject;
import tern.engine.usercode.Watchdog;
import tern.engine.walk.Walker;

/// The walks that a [SelfWalking] system, such as a spec's evaluator, takes for one [Fuzzer], in
/// batches. They come next whenever they are [behind their share][#due], which is nearly all steps,
/// until they stop being useful. Each walk that meets a violation is replayed, to learn its steps.
///
/// The benchmark is "Fuzzing a spec" in `checker/tools/bench.md`.
final class EvaluatorWalks {
  /// The number of the system's steps for each step of an ordinary walk.
  private static final int STEPS_PER_ORDINARY_STEP = 300;

  /// The number of the system's steps for each step that an ordinary walk has listed. This is the
  /// larger share if a state has many steps.
  private static final int STEPS_PER_LISTED_STEP = 30;

  /// The number of listed steps after which an ordinary walk ends, while these walks are useful.
  private static final int MAX_LISTED = 10_000;

  /// The number of the system's steps before the first ordinary walk, unless the run is short.
  private static final int FIRST_STEPS = 10_000;

  private final Stepper stepper;
  private final Walker<?, ?, ?, ?> subject;
  private final SelfWalking.Series<?> series;
  private final long firstSteps;

  /// The causes of the walks whose replay has shown a violation.
  private final Set<String> known = new HashSet<>();

  /// The first violation of each name that a replay has not shown.
  final Map<String, UnrepeatedViolation> unrepeated = new LinkedHashMap<>();

  private long steps;

  /// The steps that ordinary walks have listed, in all and since these walks last advanced.
  private long listed;

  private long listedSince;

  /// False once the walks are [repetitive][SelfWalking.Batch#isRepetitive], or a replay has shown
  /// no violation, as it may if the system is not deterministic.
  private boolean isUseful = true;

  EvaluatorWalks(Stepper stepper, Walker<?, ?, ?, ?> subject, SelfWalking.Series<?> series) {
    this.stepper = stepper;
    this.subject = subject;
    this.series = series;
    this.firstSteps = Math.min(FIRST_STEPS, stepper.quota / 2);
  }

  boolean isUseful() {
    return isUseful;
  }

  /// Returns the number of steps by which these walks are behind their share.
  long due() {
    long ordinarySteps = stepper.events() - steps;
    long share = Math.max(STEPS_PER_ORDINARY_STEP * ordinarySteps, STEPS_PER_LISTED_STEP * listed);
    return isUseful ? Math.max(firstSteps + share - steps, isOverdue() ? 1 : 0) : 0;
  }

  /// Notes that an ordinary walk has listed the steps of a state.
  void noteListed(int count) {
    listed += count;
    listedSince += count;
  }

  /// Whether the current ordinary walk has to end, so that these walks get their turn.
  boolean isOverdue() {
    return isUseful && listedSince >= MAX_LISTED;
  }

  /// Has the system take up to `maxSteps` steps. The caller counts them, and then calls [#confirm].
  SelfWalking.Batch<?> take(int maxSteps) {
    Watchdog.at("unknown");
    var batch = series.take(maxSteps, known);
    steps += batch.steps();
    listedSince = 0;
    isUseful = !batch.isRepetitive();
    return batch;
  }

  /// Replays the suspect walk of a batch, if it has one, so that the stepper reports the violation.
  void confirm(SelfWalking.Batch<?> batch) {
    var states = batch.suspect();
    if (states.isEmpty()) {
      return;
    }
    var cause = batch.cause();
    boolean isWhole = stepper.replayForeign(states.size() - 1, () -> follow(states, stepper::take));
    isUseful &= !subject.violated().isEmpty();
    if (isWhole && !subject.violated().isEmpty()) {
      known.add(cause);
    } else if (!cause.isEmpty()) {
      unrepeated.putIfAbsent(
          cause,
          new UnrepeatedViolation(cause, states.size() - 1, stepper.events(), states.getLast()));
    }
  }

  /// Replays the longest walk, and returns its steps.
  List<String> longest() {
    var names = new ArrayList<String>();
    subject.reset();
    var _ =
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
