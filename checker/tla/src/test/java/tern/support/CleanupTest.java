package tern.support;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CleanupTest {
  /// A process with a child and a temporary directory, which either exits or waits for a signal.
  static final class Run {
    public static void main(String[] args) throws IOException, InterruptedException {
      Cleanup.install();
      var directory = Cleanup.temporaryDirectory();
      Files.writeString(directory.resolve("file"), "content");
      var child = Cleanup.start(new ProcessBuilder("sleep", "60"));
      System.out.println(directory);
      System.out.println(child.pid());
      if (args[0].equals("wait")) {
        Thread.sleep(60_000);
      }
      Cleanup.exit(1);
    }
  }

  @Test
  void aSignalGivesExitCodeTwoAndOneLineOfOutput() throws Exception {
    endOf("wait", 2, "tern: interrupted\n");
  }

  @Test
  void onlyTheParentProcessReportsASignal() throws Exception {
    endOf("wait", 2, "", Cleanup.CHILD);
  }

  /// A process that keeps creating temporary directories, each with a file in it.
  static final class Busy {
    public static void main(String[] args) throws IOException {
      Cleanup.install();
      for (int i = 0; ; i++) {
        var directory = Cleanup.temporaryDirectory();
        Files.writeString(directory.resolve("file"), "content");
        if (i == 50) {
          System.out.println();
        }
      }
    }
  }

  @RepeatedTest(3)
  @Tag("exhaustive")
  void aSignalAlsoRemovesWhatIsCreatedDuringTheShutdown(@TempDir Path directory) throws Exception {
    var path = System.getProperty("java.class.path");
    var run =
        start(
            new ProcessBuilder(
                JavaLauncher.PATH,
                "-Djava.io.tmpdir=" + directory,
                "-cp",
                path,
                Busy.class.getName()));
    try (var out = run.inputReader();
        var err = run.errorReader();
        var left = Files.newDirectoryStream(directory)) {
      assertEquals("", out.readLine());
      assertTrue(run.toHandle().destroy());
      assertEquals("tern: interrupted\n", rest(err));
      assertTrue(run.waitFor(20, SECONDS));
      assertFalse(left.iterator().hasNext());
    }
  }

  @Test
  void aNormalExitKeepsItsExitCode() throws Exception {
    endOf("go", 1, "");
  }

  /// Runs [Run], and checks its exit status, its error output and its clean-up.
  ///
  /// @param variables the environment variables to set
  private static void endOf(String how, int status, String message, String... variables)
      throws Exception {
    var path = System.getProperty("java.class.path");
    var builder = new ProcessBuilder(JavaLauncher.PATH, "-cp", path, Run.class.getName(), how);
    for (var variable : variables) {
      builder.environment().put(variable, "test");
    }
    var run = start(builder);
    try (var out = run.inputReader();
        var err = run.errorReader()) {
      var directory = Path.of(out.readLine());
      var child = Long.parseLong(out.readLine());
      if (how.equals("wait")) {
        assertTrue(run.toHandle().destroy());
      }
      assertTrue(run.waitFor(20, SECONDS));
      assertEquals(status, run.exitValue());
      assertEquals(message, rest(err));
      assertFalse(Files.exists(directory));
      assertFalse(ProcessHandle.of(child).map(ProcessHandle::isAlive).orElse(false));
    }
  }

  private static String rest(Reader reader) throws IOException {
    var text = new StringWriter();
    reader.transferTo(text);
    return text.toString();
  }

  private static Process start(ProcessBuilder builder) throws IOException {
    // Java would announce these options on standard error.
    builder.environment().keySet().removeIf(it -> it.matches(".*JAVA.*_OPTIONS"));
    return builder.start();
  }
}
