package tern.engine.usercode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  /// A call that outlasts the default patience of an optional job.
  static final class SlowCall {
    private SlowCall() {}

    public static void main(String[] args) {
      var end = new CompletableFuture<Boolean>().completeOnTimeout(true, 4, TimeUnit.SECONDS);
      System.exit(Watchdog.attempt(end::join) ? 0 : 3);
    }
  }

  @ParameterizedTest
  @CsvSource({"-Dunused=1, 0", "-Dtern.patience=100, 3"})
  @Tag("exhaustive")
  void underADebuggerOnlyAGivenPatienceLimitsACall(String option, int status) throws Exception {
    var process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0",
                option,
                "-cp",
                System.getProperty("java.class.path"),
                SlowCall.class.getName())
            .start();
    assertEquals(status, process.waitFor());
  }
}
