package tern.page;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.support.JavaLauncher;

/// Tests the main class of the distribution's `tern.jar`, with a stub in place of `JarMain`.
final class JarLauncherTest {
  private static final Path SOURCE =
      Clone.HOME.resolve("checker/page/src/main/launcher/tern/launcher/Launcher.java");

  @TempDir private Path directory = Path.of("");

  private void compile(String statement) throws IOException {
    var text =
        """
        package tern.cli;

        public class JarMain {
          public static void main(String[] args) { %s }

          static void fail() { throw new IllegalStateException("two\\nlines"); }
        }

        class Library {
          static { JarMain.fail(); }
        }
        """
            .formatted(statement);
    var stub = Files.writeString(directory.resolve("JarMain.java"), text);
    var javac = ToolProvider.findFirst("javac").orElseThrow();
    String[] words = {"-proc:none", "-d", directory.toString(), SOURCE.toString(), stub.toString()};
    assertEquals(0, javac.run(System.out, System.err, words));
  }

  private void assertFails(String message) throws Exception {
    var builder =
        new ProcessBuilder(
            JavaLauncher.PATH, "-cp", directory.toString(), "tern.launcher.Launcher");
    // Java would announce these options on standard error.
    builder.environment().keySet().removeIf(it -> it.matches(".*JAVA.*_OPTIONS"));
    var process = builder.start();
    try (var err = process.errorReader()) {
      assertTrue(process.waitFor(20, SECONDS));
      assertEquals("tern: " + message + "\n", err.readAllAsString());
      assertEquals(2, process.exitValue());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"fail();", "new Library();"})
  void anEscapingExceptionIsReportedInOneLine(String statement) throws Exception {
    compile(statement);
    assertFails("cannot start: java.lang.IllegalStateException: two lines");
  }

  @Test
  void aMissingClassIsReportedAsAnIncompleteDistribution() throws Exception {
    compile("new Library();");
    for (var name : new String[] {"Library", "JarMain"}) {
      Files.delete(directory.resolve("tern/cli/" + name + ".class"));
      assertFails(
          "tern.jar needs the whole directory lib beside it, but the class tern.cli."
              + name
              + " is missing; unpack the distribution again");
    }
  }
}
