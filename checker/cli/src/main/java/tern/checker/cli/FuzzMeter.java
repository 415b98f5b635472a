package tern.checker.cli;

import java.io.PrintWriter;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import tern.checker.check.Units;
import tern.tla.Progress;

/// The rate of a run: on the terminal while it goes on, and in one line at its end.
final class FuzzMeter implements AutoCloseable {
  private final Progress progress = new Progress();
  private final long begin = System.nanoTime();
  private final LongSupplier events;
  private final PrintWriter err;

  FuzzMeter(LongSupplier events, PrintWriter err) {
    this.events = events;
    this.err = err;
  }

  void show(Supplier<String> more) {
    progress.show(() -> rate() + ", " + more.get());
  }

  /// Makes way for output.
  void clear() {
    progress.clear();
  }

  private String rate() {
    double seconds = (System.nanoTime() - begin) / 1e9;
    return "%s, %,.0f events/s".formatted(Units.time(seconds), events.getAsLong() / seconds);
  }

  @Override
  public void close() {
    progress.close();
    if (events.getAsLong() > 0) {
      err.println(rate());
      err.flush();
    }
  }
}
