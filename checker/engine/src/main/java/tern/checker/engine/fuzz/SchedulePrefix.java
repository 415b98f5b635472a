package tern.checker.engine.fuzz;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/// A schedule stored as a linked list from its last step, so that schedules share their prefixes.
/// Compared by identity.
final class SchedulePrefix {
  /// The empty schedule.
  static final SchedulePrefix START = new SchedulePrefix();

  final SchedulePrefix before;
  final String step;
  final int length;

  private SchedulePrefix() {
    this.before = this;
    this.step = "";
    this.length = 0;
  }

  SchedulePrefix(SchedulePrefix before, String step) {
    this.before = before;
    this.step = step;
    this.length = before.length + 1;
  }

  static SchedulePrefix of(List<String> schedule) {
    var prefix = START;
    for (var step : schedule) {
      prefix = new SchedulePrefix(prefix, step);
    }
    return prefix;
  }

  /// Returns this prefix, preceded by the shorter ones since the longest that is `known` or is
  /// [#START].
  Deque<SchedulePrefix> since(Predicate<SchedulePrefix> known) {
    var prefixes = new ArrayDeque<>(List.of(this));
    for (var at = before; at.length > 0 && !known.test(at); at = at.before) {
      prefixes.push(at);
    }
    return prefixes;
  }

  List<String> schedule() {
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
