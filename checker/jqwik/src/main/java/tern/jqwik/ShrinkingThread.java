package tern.jqwik;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The thread on which jqwik shrinks the failure of one property. At its time limit, jqwik stops
/// waiting for that thread, but lets it go on running the property's body.
final class ShrinkingThread {
  private static final String SHRINKER = "net.jqwik.engine.properties.shrinking.";

  /// The time after which a try that has not ended counts as hanging, and is left alone.
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private static final Duration POLL = Duration.ofMillis(10);

  /// The threads that are being stopped. Under `flatMap`, they reach no store of their property.
  private static final Set<Thread> STOPPING = ConcurrentHashMap.newKeySet();

  private final Thread ofProperty = Thread.currentThread();
  private volatile @Nullable Thread thread;

  /// Throws if the current thread is being [stopped][#stop]. jqwik ignores that exception.
  static void throwIfStopping() {
    if (STOPPING.contains(Thread.currentThread())) {
      throw new CancellationException("the property has ended");
    }
  }

  /// Notes that the current thread uses a sample of the property.
  void enter() {
    throwIfStopping();
    if (!Thread.currentThread().equals(ofProperty)) {
      thread = Thread.currentThread();
    }
  }

  /// Waits until the current try has ended, and lets no other begin.
  void stop() {
    var stopped = thread;
    if (stopped == null) {
      return;
    }
    STOPPING.add(stopped);
    long begin = System.nanoTime();
    while (isShrinking(stopped) && System.nanoTime() - begin < PATIENCE.toNanos()) {
      LockSupport.parkNanos(POLL.toNanos());
    }
    STOPPING.remove(stopped);
  }

  private static boolean isShrinking(Thread thread) {
    return Stream.of(thread.getStackTrace()).anyMatch(it -> it.getClassName().startsWith(SHRINKER));
  }
}
