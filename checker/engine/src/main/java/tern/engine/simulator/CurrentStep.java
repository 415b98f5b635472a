package tern.engine.simulator;

import java.lang.management.ManagementFactory;
import java.util.List;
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

  /// The number of the current thread's waits when its step began to look for a coroutine's turn,
  /// or null if it does not look for one.
  private static final ThreadLocal<@Nullable Long> EARLIER_WAITS = new ThreadLocal<>();

  static {
    HistoryWatch.CURRENT.set(CurrentStep::warnings);
  }

  private CurrentStep() {}

  /// Runs a step of a walk, with its test of the invariants, under the [BlockingMonitor].
  static void run(WalkDelays walk, Runnable step) {
    var monitor = BlockingMonitor.beginStep(walk);
    CONTEXT.set(walk.context);
    try {
      beginCountOfWaits(walk.context.warnings);
      step.run();
    } finally {
      endCountOfWaits(walk.context.warnings);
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

  /// Notes that the current thread creates another. A virtual thread may be a coroutine, which the
  /// [ThreadProbe] decides.
  private static void noteNewThread(SimulationContext context) {
    var frames = StackWalker.getInstance().walk(all -> all.limit(MAX_FRAMES).toList());
    if (frames.stream().anyMatch(it -> it.getClassName().contains("VirtualThread"))) {
      context.hasCoroutine = true;
      context.warnings.noteVirtualThread(() -> creator(frames));
      beginCountOfWaits(context.warnings);
    } else {
      context.warnings.noteThread(creator(frames));
    }
  }

  private static String creator(List<StackWalker.StackFrame> frames) {
    return frames.stream()
        .dropWhile(it -> it.getClassName().startsWith(CurrentStep.class.getName()))
        .filter(it -> !it.getClassName().matches("(java|jdk|sun)\\..*"))
        .map(it -> "%s.%s".formatted(it.getClassName(), it.getMethodName()))
        .findFirst()
        .orElse("the code");
  }

  private static void beginCountOfWaits(SimulationWarnings warnings) {
    if (warnings.lacksTurn() && EARLIER_WAITS.get() == null) {
      EARLIER_WAITS.set(waits());
    }
  }

  private static void endCountOfWaits(SimulationWarnings warnings) {
    var earlier = EARLIER_WAITS.get();
    if (earlier != null) {
      EARLIER_WAITS.remove();
      if (waits() > earlier) {
        warnings.noteTurn();
      }
    }
  }

  /// Returns the number of times that the current thread has waited, or 0 for a virtual thread.
  private static long waits() {
    var info = ManagementFactory.getThreadMXBean().getThreadInfo(Thread.currentThread().threadId());
    return info == null ? 0 : info.getWaitedCount();
  }
}
