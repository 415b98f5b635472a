package tern.checker.engine.usercode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchdogTest {
  private final Watchdog watchdog = new Watchdog(Duration.ofNanos(1));

  @Test
  void aJobHasTheClassLoaderOfItsCaller() {
    var thread = Thread.currentThread();
    var before = thread.getContextClassLoader();
    var loader = new ClassLoader() {};
    thread.setContextClassLoader(loader);
    try {
      assertSame(loader, watchdog.call(() -> Thread.currentThread().getContextClassLoader()));
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  @Test
  void theExceptionOfAJobReachesItsCaller() {
    Runnable job =
        () -> {
          throw new ArithmeticException("odd");
        };
    var e = assertThrows(ArithmeticException.class, () -> watchdog.runAll(List.of(() -> {}, job)));
    assertEquals("odd", e.getMessage());
  }
}
