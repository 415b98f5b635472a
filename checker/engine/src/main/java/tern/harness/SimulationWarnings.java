package tern.harness;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Warning;

/// Collects the warnings about the walks of mutable code. All walks of one [Fuzz] share an
/// instance. This class is thread-safe.
final class SimulationWarnings {
  /// The instance for which the current thread takes a step, if any. It is inheritable only so that
  /// it learns of each thread that a step creates.
  private static final ThreadLocal<@Nullable SimulationWarnings> CURRENT =
      new InheritableThreadLocal<>() {
        @Override
        protected @Nullable SimulationWarnings childValue(@Nullable SimulationWarnings parent) {
          if (parent != null) {
            parent.noteNewThread();
          }
          return null;
        }
      };

  /// The number of stack frames in which the creator of a thread is sought.
  private static final int MAX_FRAMES = 30;

  /// Messages are compared in this many first walks, and then in one of this many. The number is
  /// prime, since a walk may create several networks as it begins.
  private static final int SAMPLING_PERIOD = 17;

  /// The time that steps have spent in waits with a timeout, as the [BlockingMonitor] has sampled
  /// it.
  final AtomicLong timedWaitMillis = new AtomicLong();

  /// Whether that monitor has warned.
  volatile boolean hasBlocked;

  /// Whether a step has created a virtual thread, for which it may wait briefly.
  volatile boolean hasCoroutine;

  /// The first place at which a step has created a platform thread.
  private volatile @Nullable String threadSite;

  /// The name of a thread that has called the simulator although it does not run the walk.
  private volatile @Nullable String foreignThread;

  /// Whether a walk has checked a [History].
  private volatile boolean hasHistory;

  /// Whether an operation has completed in such a history.
  private volatile boolean hasResult;

  final SimulationChecklists declared = new SimulationChecklists();

  private final AtomicLong networks = new AtomicLong();

  /// Whether a walk has had a step that need not run any of the code, such as a wait or `Busy`.
  private volatile boolean hasSimulatorsStep;

  /// Whether a walk has taken any other step.
  private volatile boolean hasStepOfCode;

  /// The mistakes in setting up a simulation, each as a warning.
  private final Set<Warning> mistakes =
      new ConcurrentSkipListSet<>(Comparator.comparing(Warning::text));

  /// The policy of the current run. The samplers of one jqwik property share theirs.
  volatile DelayPolicy delayPolicy = new DelayPolicy();

  /// Runs a step of code that has no executors.
  void during(Runnable step) {
    during(WalkDelays.none(this), step);
  }

  /// Runs a step with its test of the invariants, and notes the histories that they check.
  void during(WalkDelays delays, Runnable step) {
    var monitor = BlockingMonitor.beginStep(this, delays);
    CURRENT.set(this);
    try {
      step.run();
    } finally {
      CURRENT.set(null);
      monitor.endStep();
    }
  }

  /// Notes the check of a history, if it is a part of a simulation's step.
  static void noteHistory(boolean hasResult) {
    var warnings = CURRENT.get();
    if (warnings != null && !warnings.hasResult) {
      warnings.hasHistory = true;
      if (hasResult) {
        warnings.hasResult = true;
      }
    }
  }

  /// Whether the current thread runs a simulation, which reports on its histories at the end.
  static boolean isSimulating() {
    return CURRENT.get() != null;
  }

  /// Notes a mistake for the simulation that the current thread runs.
  static void noteInCurrentStep(Warning warning) {
    Objects.requireNonNull(CURRENT.get()).noteMistake(warning);
  }

  void noteMistake(Warning warning) {
    mistakes.add(warning);
  }

  /// Notes that a thread has called the simulator, although another one runs the walk.
  void noteForeignCall() {
    foreignThread = Thread.currentThread().getName();
  }

  /// Notes that the current thread creates another. A virtual thread is taken for a coroutine.
  private void noteNewThread() {
    if (threadSite != null) {
      return;
    }
    var frames = StackWalker.getInstance().walk(all -> all.limit(MAX_FRAMES).toList());
    if (frames.stream().anyMatch(it -> it.getClassName().contains("VirtualThread"))) {
      hasCoroutine = true;
    } else {
      threadSite =
          frames.stream()
              .dropWhile(it -> it.getClassName().startsWith(SimulationWarnings.class.getName()))
              .filter(it -> !it.getClassName().matches("(java|jdk|sun)\\..*"))
              .map(it -> "%s.%s".formatted(it.getClassName(), it.getMethodName()))
              .findFirst()
              .orElse("the code");
    }
  }

  void noteTaken(EnabledStep step) {
    declared.noteTaken(step);
    if (!hasStepOfCode) { // spares the threads a shared write in each step
      if (step.event() instanceof SimulatedStep.Local
          && step.node().delaysOf(step) != WalkDelays.Level.NONE) {
        noteSimulatorsStep();
      } else {
        hasStepOfCode = true;
      }
    }
  }

  void noteSimulatorsStep() {
    hasSimulatorsStep = true;
  }

  /// Counts a new network, and returns whether it is to look for messages that change in flight.
  boolean samplesNextNetwork() {
    long number = networks.getAndIncrement();
    return number < SAMPLING_PERIOD || number % SAMPLING_PERIOD == 0;
  }

  /// Returns the warnings that hold however many walks follow, about threads and waits.
  List<Warning> lastingWarnings() {
    var waits = mistakesAndLimits().filter(Warning::outlastsViolation);
    return Stream.concat(threadWarning().stream(), waits).toList();
  }

  private Stream<Warning> mistakesAndLimits() {
    return Stream.concat(mistakes.stream(), delayPolicy.warnings().stream());
  }

  /// Returns a warning if the code has used a real thread.
  private Optional<Warning> threadWarning() {
    var ofCall =
        Optional.ofNullable(foreignThread)
            .map(
                "the thread \"%s\" has called the simulator, so its work was not ordered or checked; give the code a node as its executor"
                    ::formatted);
    var ofCreation =
        Optional.ofNullable(threadSite)
            .map(
                "%s has created a thread, whose tasks and timers were not ordered or checked; give the code an executor of its node"
                    ::formatted);
    return ofCall.or(() -> ofCreation).map(Warning::lasting);
  }

  /// Returns the warnings about the walks since the last call.
  List<Warning> takeWarnings() {
    var warnings = new ArrayList<>(threadWarning().stream().toList());
    mistakesAndLimits().forEach(warnings::add);
    if (hasHistory && !hasResult) {
      warnings.add(Warning.ofAbsence(History.NO_RESULT));
    }
    if (hasSimulatorsStep && !hasStepOfCode) {
      warnings.add(
          Warning.ofAbsence("no walk took a step of the code, so only the start was checked"));
    }
    clear();
    return warnings;
  }

  private void clear() {
    mistakes.clear();
    networks.set(0);
    timedWaitMillis.set(0);
    delayPolicy = new DelayPolicy();
    hasBlocked = false;
    hasSimulatorsStep = false;
    hasStepOfCode = false;
    foreignThread = null;
    threadSite = null;
    hasHistory = false;
    hasResult = false;
  }
}
