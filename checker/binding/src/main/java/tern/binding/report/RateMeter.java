package tern.binding.report;

import java.util.ArrayDeque;
import java.util.Deque;

/// Measures the recent rate at which a counter grows.
public final class RateMeter {
  private static final double SECONDS = 10;

  private final Deque<Mark> marks = new ArrayDeque<>();
  private final long begin;

  private record Mark(long count, double at) {}

  /// Starts measuring.
  ///
  /// @param count the counter's initial value
  /// @param now the current [System#nanoTime]
  public RateMeter(long count, long now) {
    this.begin = now;
    marks.add(new Mark(count, 0));
  }

  /// Records `count` and returns its growth per second over about the last ten seconds, or 0 if no
  /// time has passed.
  public double rate(long count, long now) {
    double at = seconds(now);
    while (marks.size() > 1 && at - marks.getFirst().at > SECONDS) {
      marks.removeFirst();
    }
    var first = marks.getFirst();
    marks.add(new Mark(count, at));
    return at > first.at ? (count - first.count) / (at - first.at) : 0;
  }

  /// Returns the seconds since measuring started.
  public double seconds(long now) {
    return (now - begin) / 1e9;
  }
}
