package tern.support;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.engine.text.Plain;

/// A progress line on standard error that is overwritten in place. Nothing is shown if standard
/// error is not a terminal. Java cannot detect the terminal's width, so the launcher `checker/tern`
/// passes it in the system property `tern.columns`.
public final class StatusLine implements AutoCloseable {
  private static final int COLUMNS = Integer.getInteger("tern.columns", 0);
  private static final long INTERVAL_NANOS = 200_000_000;

  /// The control sequence that erases the progress line. Print it before any other text on standard
  /// error.
  public static final String CLEAR = clear(COLUMNS);

  private final PrintStream terminal;
  private final int columns;
  private long next;
  private boolean shown;
  private @Nullable Timer clock;

  public StatusLine() {
    this(System.err, COLUMNS);
  }

  public StatusLine(PrintStream terminal, int columns) {
    this.terminal = terminal;
    this.columns = columns;
    this.next = System.nanoTime();
  }

  /// Shows `line`, unless the last update was too recent; in that case `line` is not computed.
  public synchronized void show(Supplier<String> line) {
    if (columns > 0 && System.nanoTime() - next >= 0) {
      var text = Plain.of(line.get());
      terminal.print(clear(columns) + text.substring(0, Math.min(text.length(), columns - 1)));
      terminal.flush();
      shown = true;
      next = System.nanoTime() + INTERVAL_NANOS;
    }
  }

  /// Shows the name of some work with its running time, from a second after now until [#close].
  public synchronized void showTime(String work) {
    if (columns > 0 && clock == null) {
      long start = System.nanoTime();
      clock = new Timer(/* isDaemon= */ true);
      var tick =
          new TimerTask() {
            @Override
            public void run() {
              tick(work, Duration.ofNanos(System.nanoTime() - start));
            }
          };
      clock.scheduleAtFixedRate(tick, 1000, 1000);
    }
  }

  private synchronized void tick(String work, Duration elapsed) {
    if (clock != null) {
      show(() -> work + ", " + elapsed.toSeconds() + " s");
    }
  }

  /// Returns the result of some work that prints nothing, and meanwhile shows its running time.
  public static <T> T during(String name, Supplier<T> work) {
    try (var progress = new StatusLine()) {
      progress.showTime(name);
      return work.get();
    }
  }

  /// Erases the line, so that other output can be printed. The next [#show] draws it again.
  public synchronized void clear() {
    if (shown) {
      terminal.print(clear(columns));
      terminal.flush();
      shown = false;
    }
  }

  @Override
  public synchronized void close() {
    if (clock != null) {
      clock.cancel();
      clock = null;
    }
    clear();
  }

  private static String clear(int columns) {
    return columns > 0 ? "\r\033[K" : "";
  }
}
