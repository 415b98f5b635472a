package tern.checker.tools.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.tools.coverage.AllModels;
import tern.tla.support.JavaLauncher;

/// Tests the comments of packages: their examples run, and their lists of classes are complete.
final class PackageCommentsTest {
  private static final Pattern BLOCK = Pattern.compile("(?sm)^```(\\w+)\n(.*?)^```");

  /// A class in a list by job, where `Page*` stands for every name that begins with `Page`.
  private static final Pattern LISTED = Pattern.compile("[`\\[](\\w+\\*?)[`\\]]");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "checker/engine/src/main/java/tern/harness",
        "checker/engine/src/main/java/tern/checker/engine",
        "checker/tla/src/main/java/tern/checker/tlc/child"
      })
  void theListByJobNamesEachClassOnce(String folder) throws IOException {
    var directory = AllModels.HOME.resolve(folder);
    var comment = Files.readString(directory.resolve("package-info.java"));
    var list = comment.substring(comment.indexOf("## The classes by job"));
    var listed = new ArrayList<String>();
    for (var name : LISTED.matcher(list).results().map(it -> it.group(1)).toList()) {
      var files = sources(directory, name);
      assertFalse(files.isEmpty(), name + " does not exist");
      listed.addAll(files);
    }
    assertEquals(sources(directory, "[A-Z]*"), listed.stream().sorted().toList());
  }

  /// Returns the sorted names of the Java files whose class matches a glob.
  private static List<String> sources(Path directory, String glob) throws IOException {
    var names = new ArrayList<String>();
    try (var files = Files.newDirectoryStream(directory, glob + ".java")) {
      files.forEach(it -> names.add(it.getFileName().toString()));
    }
    return names.stream().sorted().toList();
  }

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
