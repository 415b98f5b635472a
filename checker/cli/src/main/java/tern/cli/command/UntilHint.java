package tern.cli.command;

import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tern.support.StatusLine;

/// Names `--until first` on standard error, once, if a search is still running a second after its
/// first violation.
public final class UntilHint {
  private final InstantSource clock;
  private final Consumer<String> print;
  private @Nullable Instant due;
  private boolean isNeeded;

  /// Creates the hint, which is never printed if the search already stops at its first violation.
  public UntilHint(boolean untilFirst) {
    this(untilFirst, InstantSource.system(), System.err::println);
  }

  UntilHint(boolean untilFirst, InstantSource clock, Consumer<String> print) {
    this.isNeeded = !untilFirst;
    this.clock = clock;
    this.print = print;
  }

  public synchronized void violationFound() {
    if (due == null) {
      due = clock.instant().plusSeconds(1);
    }
  }

  /// Prints the hint if its time has come. A search calls this while it is running.
  public synchronized void printIfDue() {
    if (isNeeded && due != null && !clock.instant().isBefore(due)) {
      isNeeded = false;
      print.accept(
          StatusLine.CLEAR
              + "tern: the search goes on; --until first stops it at the first violation");
    }
  }
}
