package tern.engine.simulator;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.engine.history.HistoryWatch;

/// Tells which simulation the current thread takes a step of, for code that has no reference to it.
final class CurrentStep {
  /// The number of stack frames in which the creator of a thread is sought.
  private static final int MAX_FRAMES = 30;

  /// Inheritable only so that it learns of each thread that a step creates.
  private static final ThreadLocal<@Nullable SimulationContext> CONTEXT =
      new InheritableThreadLocal<>() {
        @Override
        protected @Nullable SimulationContext childValue(@Nullable SimulationContext parent) {
          if (parent != null && !parent.warnings.knowsOfThread()) {
            noteNewThread(parent);
          }
          return null;
        }
      };

  static {
    HistoryWatch.CURRENT.set(CurrentStep::warnings);
  }

  private CurrentStep() {}

  /// Runs a step of a walk, with its test of the invariants, under the [BlockingMonitor].
  static void run(WalkDelays walk, Runnable step) {
    var monitor = BlockingMonitor.beginStep(walk);
    CONTEXT.set(walk.context);
    try {
      step.run();
    } finally {
      CONTEXT.set(null);
      monitor.endStep();
    }
  }

  static boolean exists() {
    return CONTEXT.get() != null;
  }

  /// Returns the warnings of the current step's simulation, or empty outside a step.
  static Optional<SimulationWarnings> warnings() {
    return Optional.ofNullable(CONTEXT.get()).map(it -> it.warnings);
  }

  /// Notes that the current thread creates another. A virtual thread is taken for a coroutine.
  private static void noteNewThread(SimulationContext context) {
    var frames = StackWalker.getInstance().walk(all -> all.limit(MAX_FRAMES).toList());
    if (frames.stream().anyMatch(it -> it.getClassName().contains("VirtualThread"))) {
      context.hasCoroutine = true;
    } else {
      context.warnings.noteThread(
          frames.stream()
              .dropWhile(it -> it.getClassName().startsWith(CurrentStep.class.getName()))
              .filter(it -> !it.getClassName().matches("(java|jdk|sun)\\..*"))
              .map(it -> "%s.%s".formatted(it.getClassName(), it.getMethodName()))
              .findFirst()
              .orElse("the code"));
    }
  }
}
