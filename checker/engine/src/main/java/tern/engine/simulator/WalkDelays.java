package tern.engine.simulator;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.simulator.DelayPolicy.Level;
import tern.engine.text.Doubt;
import tern.engine.text.Warning;

/// Tracks how one walk of a simulation has delayed tasks, and abandons the walk if the code cannot
/// go on without them. Later walks then do without such delays.
///
/// Not even an interrupt ends a `join`, so another thread runs the delayed tasks until the blocked
/// step returns. The two threads may overlap, which is why the walk's result is discarded.
final class WalkDelays {
  /// The time that a task may still take once the blocked step has returned.
  private static final Duration GRACE = Duration.ofSeconds(1);

  final SimulationContext context;

  private final SimulatedTime time;

  /// Tells whether a task or timer is due by a given time.
  private final Predicate<Duration> hasDueTask;

  /// Runs the next task or timer that is due by a given time, or returns false if there is none.
  private final Predicate<Duration> runDueTask;

  /// The time of the walk's first delay.
  private Duration delayedSince = Duration.ZERO;

  private volatile Level used = Level.NONE;
  private volatile boolean isAbandoned;
  private boolean delaysFactory;

  /// Whether a property is being tested.
  boolean isInProperty;

  /// Whether the walk is part of a search, so that another can take its place.
  volatile boolean isInSearch;

  /// The methods in which a step was last seen in a timed wait while a task was delayed, or null.
  volatile @Nullable List<String> timedWait;

  /// The thread that runs the delayed tasks while a step is blocked.
  private volatile @Nullable Thread substitute;

  WalkDelays(
      SimulationContext context,
      SimulatedTime time,
      Predicate<Duration> hasDueTask,
      Predicate<Duration> runDueTask) {
    this.context = context;
    this.time = time;
    this.hasDueTask = hasDueTask;
    this.runDueTask = runDueTask;
  }

  /// Returns an instance for code that has no executors.
  static WalkDelays none(SimulationContext context) {
    return new WalkDelays(context, new SimulatedTime(), due -> false, due -> false);
  }

  void note(Level level) {
    if (level.exceeds(used)) {
      delayedSince = used == Level.NONE ? time.now() : delayedSince;
      used = level;
    }
  }

  void noteDelayOfFactory() {
    used = Level.ALL;
    delaysFactory = true;
  }

  /// Warns if it is a property that is about to end a task's delay by waiting for it.
  void warnIfInProperty() {
    if (isInProperty) {
      context.warnings.noteMistake(
          Warning.doubt(
              Doubt.DELAYS,
              "a property has waited for a delayed task, which then ran, so races may have been missed; test isDone() first"));
    }
  }

  /// Whether a delayed task has yet to run or to finish. Another thread may ask while the step
  /// waits.
  boolean holdsTask() {
    var thread = substitute;
    try {
      return thread != null ? thread.isAlive() : used != Level.NONE && hasDueTask.test(horizon());
    } catch (RuntimeException ignored) {
      return false; // the step has gone on, and is changing the queues
    }
  }

  /// Returns the time up to which timers count as delayed. A late task sets its timers late, by at
  /// most the time since the first delay.
  private Duration horizon() {
    return isInSearch ? time.now().multipliedBy(2).minus(delayedSince) : time.now();
  }

  boolean isAbandoned() {
    return isAbandoned;
  }

  /// Abandons the walk if `thrown` is a refusal that a task of the factory might have prevented,
  /// such as by calling `listen`. A real mistake is refused again in a later walk.
  void abandonIfRefusal(Throwable thrown) {
    if (delaysFactory && thrown instanceof InvalidProtocolException) {
      abandon(
          thrown,
          "a step was refused (" + thrown.getMessage() + ")",
          "set the node up in the factory itself");
    }
  }

  /// Abandons the walk because of a wait.
  ///
  /// @param callers the methods in which the step waits, innermost first
  void abandonAfterWaitIn(List<String> callers) {
    abandon(callers, "a step waited in " + callers.getFirst(), "use a callback");
  }

  /// Abandons a walk that has a violation, if a timeout that the delays have provoked may have
  /// caused it. Nothing shows what a thread waits for, so this doubt is never lifted.
  void abandonIfTimedWait() {
    var callers = timedWait;
    if (callers != null && !isAbandoned) {
      var reason = "a walk failed after a step had waited in " + callers.getFirst();
      abandon(reason, reason, "use a timer and a callback");
    }
  }

  private void abandon(Object cause, String reason, String remedy) {
    isAbandoned = true;
    context.delayPolicy.limit(
        cause, used == Level.ALL ? Level.IN_ORDER : Level.NONE, reason, remedy);
  }

  /// Abandons the walk, and starts a thread that runs the delayed tasks. That thread replaces an
  /// earlier one only if its task is blocked in turn.
  void release(List<String> callers) {
    var earlier = substitute;
    if (earlier != null && earlier.getState() != Thread.State.WAITING) {
      return;
    }
    abandonAfterWaitIn(callers);
    var horizon = horizon();
    var thread =
        Thread.ofPlatform().daemon().name("tern-tasks").unstarted(() -> runDueTasks(horizon));
    substitute = thread;
    thread.start();
  }

  private void runDueTasks(Duration horizon) {
    boolean hasMore = true;
    while (hasMore && Thread.currentThread().equals(substitute)) {
      try {
        hasMore = runDueTask.test(horizon);
      } catch (Throwable ignored) {
        // An abandoned walk has no violations.
      }
    }
  }

  /// Throws if the simulator, which is not thread-safe, has been handed to another thread.
  void requireAccess() {
    var owner = substitute;
    if (owner != null && !owner.equals(Thread.currentThread())) {
      throw new AssertionError("the walk has been abandoned");
    }
  }

  /// Stops running the delayed tasks, since the step has returned.
  void endStep() {
    var thread = substitute;
    if (thread != null) {
      substitute = null;
      try {
        var _ = thread.join(GRACE);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
