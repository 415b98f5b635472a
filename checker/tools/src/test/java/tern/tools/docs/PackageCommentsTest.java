package tern.tools.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.support.JavaLauncher;
import tern.tools.coverage.AllModels;

/// Runs the examples in the comments of packages.
final class PackageCommentsTest {
  private static final Pattern BLOCK = Pattern.compile("(?sm)^```(\\w+)\n(.*?)^```");

  @ParameterizedTest
  @Tag("exhaustive")
  @CsvSource({
    "kernel/src/main/java/tern/kernel, Loop, 'HandleDiscoverReply[r=1, p=0]'",
    "checker/engine/src/main/java/tern/harness, Counter, NoneLost does not hold after 4 steps",
    "checker/tla/src/main/java/tern/spec, Inbox, 4 of their 4 edges"
  })
  void theExampleRuns(String folder, String name, String expected, @TempDir Path directory)
      throws IOException, InterruptedException {
    var source = Files.readString(AllModels.HOME.resolve(folder).resolve("package-info.java"));
    var comment = source.lines().map(it -> it.replaceFirst("^/// ?", "")).collect(joining("\n"));
    for (var block : BLOCK.matcher(comment).results().toList()) {
      Files.writeString(directory.resolve(name + "." + block.group(1)), block.group(2));
    }
    var classPath = System.getProperty("java.class.path");
    var process =
        new ProcessBuilder(
                JavaLauncher.PATH, "-XX:TieredStopAtLevel=1", "-cp", classPath, name + ".java")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
    assertTrue(output.contains(expected), output);
  }
}
