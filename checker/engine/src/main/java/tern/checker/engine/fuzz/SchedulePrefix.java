package tern.checker.engine.fuzz;

import java.util.List;

/// A schedule stored as a linked list from its last step, so that schedules share their prefixes.
/// Compared by identity.
final class SchedulePrefix {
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
    var trail = START;
    for (var step : schedule) {
      trail = new SchedulePrefix(trail, step);
    }
    return trail;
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
