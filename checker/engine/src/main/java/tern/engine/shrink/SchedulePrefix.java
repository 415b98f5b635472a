package tern.engine.shrink;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/// A schedule stored as a linked list from its last step, so that schedules share their prefixes.
/// Compared by identity.
public final class SchedulePrefix {
  /// The empty schedule.
  public static final SchedulePrefix START = new SchedulePrefix();

  public final SchedulePrefix before;
  public final String step;
  public final int length;

  private SchedulePrefix() {
    this.before = this;
    this.step = "";
    this.length = 0;
  }

  public SchedulePrefix(SchedulePrefix before, String step) {
    this.before = before;
    this.step = step;
    this.length = before.length + 1;
  }

  public static SchedulePrefix of(List<String> schedule) {
    var prefix = START;
    for (var step : schedule) {
      prefix = new SchedulePrefix(prefix, step);
    }
    return prefix;
  }

  /// Returns this prefix, preceded by the shorter ones since the longest that is `known` or is
  /// [#START].
  public Deque<SchedulePrefix> since(Predicate<SchedulePrefix> known) {
    var prefixes = new ArrayDeque<>(List.of(this));
    for (var at = before; at.length > 0 && !known.test(at); at = at.before) {
      prefixes.push(at);
    }
    return prefixes;
  }

  public List<String> schedule() {
    var steps = new String[length];
    for (var at = this; at.length > 0; at = at.before) {
      steps[at.length - 1] = at.step;
    }
    return List.of(steps);
  }

  @Override
  public String toString() {
    return String.join(", ", schedule());
  }
}
