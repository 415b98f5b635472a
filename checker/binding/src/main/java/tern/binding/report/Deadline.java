package tern.binding.report;

import java.time.Duration;

/// The time by which a command must finish.
public final class Deadline {
  private final long end;

  private Deadline(long end) {
    this.end = end;
  }

  public static Deadline in(Duration time) {
    return new Deadline(System.nanoTime() + time.toNanos());
  }

  public boolean isOver() {
    return System.nanoTime() - end >= 0;
  }

  /// Returns the time until the deadline, or zero if it has passed.
  public Duration left() {
    return Duration.ofNanos(Math.max(0, end - System.nanoTime()));
  }

  /// Starts a thread that runs `action` at the deadline, unless the thread is interrupted first.
  public Thread watch(Runnable action) {
    return Thread.ofPlatform()
        .daemon()
        .name("deadline")
        .start(() -> {
          try {
            Thread.sleep(left());
            action.run();
          } catch (InterruptedException _) {
            // The watched work finished in time.
          }
        });
  }
}
