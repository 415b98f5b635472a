package tern.checker.check;

import java.time.Duration;

/// A moment at which everything must be over.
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

  /// How long it is until then; nothing if it is over.
  public Duration left() {
    return Duration.ofNanos(Math.max(0, end - System.nanoTime()));
  }

  /// Starts a thread that runs `action` at the deadline, unless it is interrupted before.
  Thread watch(Runnable action) {
    return Thread.ofPlatform()
        .daemon()
        .name("deadline")
        .start(() -> {
          try {
            Thread.sleep(left());
            action.run();
          } catch (InterruptedException _) {
            // The watched work has ended in time.
          }
        });
  }
}
