package tern.checker.cli.verify;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import tern.checker.binding.report.Deadline;
import tern.tla.support.StatusLine;

/// Names `--until first` on standard error, once, if a search is still running a second after its
/// first violation.
final class UntilHint {
  private @Nullable Deadline due;
  private boolean isNeeded;

  /// Creates the hint, which is never printed if the search already stops at its first violation.
  UntilHint(boolean untilFirst) {
    this.isNeeded = !untilFirst;
  }

  synchronized void violationFound() {
    if (due == null) {
      due = Deadline.in(Duration.ofSeconds(1));
    }
  }

  /// Prints the hint if its time has come. A search calls this while it is running.
  synchronized void printIfDue() {
    if (isNeeded && due != null && due.isOver()) {
      isNeeded = false;
      System.err.println(
          StatusLine.CLEAR
              + "tern: the search goes on; --until first stops it at the first violation");
    }
  }
}
