package tern.engine.simulator;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tern.engine.text.Doubt;
import tern.engine.text.Warning;

/// Decides which delays the walks of a simulation may still choose.
///
/// A task without a delay runs at the end of the step that submits it, unless its node is *busy*.
/// It is then a step of its own, which the scheduler may put off like any other. A node becomes
/// busy through the optional steps `Busy` and `StayBusy`. Each step has a [level][Level], and
/// [SimulatorSubject] lists only those that this policy allows.
///
/// At first all are allowed. Each walk that [WalkDelays] abandons lowers the level, until the wait
/// that ended it turns out to have another cause. This class is thread-safe.
public final class DelayPolicy {
  /// The delays that a step may cause. Each level includes those before it.
  public enum Level {
    NONE,
    /// The step `Busy`, while a node's tasks and timers keep their order.
    IN_ORDER,
    /// Also the step `StayBusy`, and a task or timer that overtakes another of its node.
    ALL;

    boolean exceeds(Level other) {
      return compareTo(other) > 0;
    }
  }

  /// The number of times that one wait can lose its limits. A wait that is sometimes for a task
  /// must not slow down the whole run.
  private static final int MAX_LIFTS = 3;

  private final List<Limit> limits = new ArrayList<>();

  /// The waits that a step has been in while no task was delayed, since they last ended a walk.
  private final Set<Object> unrelatedWaits = new HashSet<>();

  /// The number of times that each wait has lost its limits.
  private final Map<Object, Integer> lifts = new HashMap<>();

  private volatile Level allowed = Level.ALL;

  /// A limit on the delays.
  ///
  /// @param cause identifies the wait or the refusal that has led to it
  private record Limit(Object cause, Level level, Warning warning) {}

  public Level allowed() {
    return allowed;
  }

  /// Keeps later walks from delays above a level, and adds a doubt with the reason.
  public synchronized void limit(Object cause, Level level, String reason, String remedy) {
    unrelatedWaits.remove(cause);
    if (limits.stream().noneMatch(it -> it.cause.equals(cause) && !it.level.exceeds(level))) {
      var effect =
          level == Level.NONE
              ? "delayed no task"
              : "left out StayBusy and kept each node's tasks in order";
      var text =
          "%s while Tern delayed tasks, so later walks %s, and may have missed races; to test those, %s"
              .formatted(reason, effect, remedy);
      limits.add(new Limit(cause, level, Warning.doubt(Doubt.DELAYS, text).lasting()));
      allowed = lowestLimit();
    }
  }

  /// Notes that a wait goes on although no task is delayed. This may lift its limits.
  public synchronized void noteUnrelated(Object wait) {
    unrelatedWaits.add(wait);
    if (lifts.getOrDefault(wait, 0) < MAX_LIFTS && limits.removeIf(it -> it.cause.equals(wait))) {
      lifts.merge(wait, 1, Integer::sum);
      allowed = lowestLimit();
    }
  }

  private Level lowestLimit() {
    return limits.stream().map(Limit::level).min(Comparator.naturalOrder()).orElse(Level.ALL);
  }

  public synchronized boolean isUnrelated(Object wait) {
    return unrelatedWaits.contains(wait);
  }

  /// Returns a doubt for each limit.
  public synchronized List<Warning> warnings() {
    return limits.stream().map(Limit::warning).toList();
  }
}
