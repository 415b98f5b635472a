package tern.engine.simulator;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.engine.history.HistoryWatch;
import tern.engine.system.Mistakes;
import tern.engine.text.Doubt;
import tern.engine.text.Warning;

/// Collects the warnings of one run of mutable code. No walk depends on them. Thread-safe.
final class SimulationWarnings implements HistoryWatch {
  /// The first place at which a step has created a platform thread.
  private volatile @Nullable String threadSite;

  /// The first place at which a step has created a virtual thread.
  private volatile @Nullable String virtualThreadSite;

  private final AtomicLong virtualThreads = new AtomicLong();

  /// Whether a step has waited since then, as it does for the turn of a coroutine.
  private volatile boolean hasTurn;

  /// The name of a thread that has called the simulator although it does not run the walk.
  private volatile @Nullable String foreignThread;

  /// Whether a walk has checked a `History`.
  private volatile boolean hasHistory;

  /// Whether an operation has completed in such a history.
  private volatile boolean hasResult;

  /// Whether a walk has had a step that need not run any of the code, such as a wait or `Busy`.
  private volatile boolean hasSimulatorsStep;

  /// Whether a walk has taken any other step.
  private volatile boolean hasStepOfCode;

  /// Whether a step has used a clock or a node of an earlier walk.
  private volatile boolean hasStaleUse;

  /// The mistakes in setting up a simulation, each as a warning.
  private final Set<Warning> mistakes =
      new ConcurrentSkipListSet<>(Comparator.comparing(Warning::text));

  @Override
  public void noteHistory(boolean withResult) {
    if (!hasResult) { // spares the threads a shared write in each step
      hasHistory = true;
      if (withResult) {
        hasResult = true;
      }
    }
  }

  void noteMistake(Warning warning) {
    mistakes.add(warning);
  }

  void noteStaleUse() {
    hasStaleUse = true;
  }

  void refuseStaleUse() {
    Mistakes.require(
        !hasStaleUse,
        "a walk has used a clock or a node of an earlier walk, where time stands still",
        "keep nothing of a simulation in a static field");
  }

  /// Notes that a thread has called the simulator, although another one runs the walk.
  void noteForeignCall() {
    foreignThread = Thread.currentThread().getName();
  }

  boolean knowsOfThread() {
    return threadSite != null;
  }

  /// Notes the method in which a step has created a platform thread.
  void noteThread(String site) {
    threadSite = site;
  }

  /// Notes that a step has created a virtual thread, in the method that `site` finds.
  void noteVirtualThread(Supplier<String> site) {
    if (virtualThreads.getAndIncrement() == 0) {
      virtualThreadSite = site.get();
    }
  }

  long virtualThreads() {
    return virtualThreads.get();
  }

  void noteTurn() {
    hasTurn = true;
  }

  /// Whether the code has created a virtual thread, and no step has waited since.
  boolean lacksTurn() {
    return !hasTurn && virtualThreads() > 0;
  }

  void doubtIfLacksTurn() {
    if (lacksTurn()) {
      var text =
          "%s has created a virtual thread for which no step waits, so its work was not ordered or checked; run it as a coroutine, or give the code an executor of its node"
              .formatted(virtualThreadSite);
      noteMistake(Warning.doubt(Doubt.THREADS, text).lasting());
    }
  }

  void noteTaken(EnabledStep step) {
    if (step.makesBusy()) {
      noteSimulatorsStep();
    } else if (!hasStepOfCode) {
      hasStepOfCode = true;
    }
  }

  void noteSimulatorsStep() {
    hasSimulatorsStep = true;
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
    return ofCall.or(() -> ofCreation).map(it -> Warning.doubt(Doubt.THREADS, it).lasting());
  }

  /// Returns the warnings so far, together with those about the limits on delays.
  Stream<Warning> list(List<Warning> ofDelays) {
    var warnings = new ArrayList<>(threadWarning().stream().toList());
    warnings.addAll(mistakes);
    warnings.addAll(ofDelays);
    if (hasHistory && !hasResult) {
      warnings.add(Warning.note(HistoryWatch.NO_RESULT).ofAbsence());
    }
    if (hasSimulatorsStep && !hasStepOfCode) {
      warnings.add(
          Warning.doubt(
                  Doubt.NO_STEP,
                  "no walk took a step of the code, so only the start was checked; make sure that a step is enabled there")
              .ofAbsence());
    }
    return warnings.stream();
  }
}
