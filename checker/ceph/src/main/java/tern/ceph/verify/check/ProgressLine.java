package tern.ceph.verify.check;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import tern.engine.text.Text;
import tern.support.StatusLine;

/// The progress line of a check: the number of finished cases, the estimated time left, and the
/// activity of each running case.
final class ProgressLine {
  private final StatusLine progress;
  private final long totalCost;
  private final Map<String, Supplier<String>> running = new LinkedHashMap<>();
  private final long begin = System.nanoTime();
  private final int cases;
  private long finishedCost;
  private int finished;
  private double lastFinish;

  /// Creates a progress line.
  ///
  /// @param cases the number of cases to check
  /// @param totalCost the sum of the estimated costs of those cases
  ProgressLine(StatusLine progress, int cases, long totalCost) {
    this.progress = progress;
    this.cases = cases;
    this.totalCost = totalCost;
  }

  /// Sets the current activity of a case.
  synchronized void show(Case work, Supplier<String> activity) {
    running.put(work.toString(), activity);
    progress.show(this::line);
  }

  /// Removes a finished case from the line and counts its `cost` as done.
  synchronized void finish(Case work, long cost) {
    running.remove(work.toString());
    finishedCost += cost;
    finished++;
    lastFinish = seconds();
    progress.show(this::line);
  }

  private synchronized String line() {
    var line = new StringBuilder();
    line.append("%s of %s done%s".formatted(finished, cases, timeLeft()));
    running.forEach(
        (work, activity) -> line.append(" | ").append(work).append(": ").append(activity.get()));
    return line.toString();
  }

  private String timeLeft() {
    if (finishedCost == 0) {
      return "";
    }
    double leftAtLastFinish = lastFinish * (totalCost - finishedCost) / finishedCost;
    double left = leftAtLastFinish - (seconds() - lastFinish);
    return left <= 0 ? "" : Text.format(", about %.0f s left", left);
  }

  private double seconds() {
    return (System.nanoTime() - begin) / 1e9;
  }
}
