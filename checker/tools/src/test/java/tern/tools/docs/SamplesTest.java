package tern.tools.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.tools.coverage.AllModels.HOME;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.cli.InProcess;
import tern.cli.command.ExitCodes;
import tern.support.TextFiles;
import tern.testing.Sharded;

/// Checks the commands, outputs and source code that the manual shows. The README of this module
/// describes how a page marks them.
///
/// With `-Drewrite=true`, the actual output of each sample is written back to its page.
final class SamplesTest {
  private static final boolean REWRITE = Boolean.getBoolean("rewrite");
  private static final Pattern SAMPLE =
      Pattern.compile("(?m)^\\$ (?:checker/)?tern (?<command>.*)\\n(?<output>(?:(?!\\$ ).*\\n)*+)");

  /// Options whose value is a file or directory that the command creates.
  private static final Set<String> OUTPUT_OPTIONS = Set.of("--output", "--checkpoint", "--as-test");

  /// Stands in for the reader's working directory.
  @TempDir private Path directory = Path.of("");

  static Stream<Page> pagesWithSamples() {
    return Page.all().stream().filter(page -> SAMPLE.matcher(page.text()).find());
  }

  @ParameterizedTest
  @MethodSource("pagesWithSamples")
  @Sharded(2)
  @Tag("exhaustive")
  void everySamplePrintsTheOutputOnItsPage(Page page) throws IOException {
    createFiles(page);
    var checks = new ArrayList<Executable>();
    var updated = new StringBuilder();
    int copied = 0;
    for (var block : page.blocks().stream().filter(block -> !block.isSlow()).toList()) {
      for (var sample : SAMPLE.matcher(block.content()).results().toList()) {
        var shown = new ShownOutput(sample.group("output"));
        var current = shown.updatedTo(run(ShownCommand.parse(sample.group("command"))));
        var where =
            "%s: tern %s (update with -Drewrite=true)".formatted(page, sample.group("command"));
        checks.add(() -> assertEquals(shown.text(), current, where));
        updated.append(page.text(), copied, block.start() + sample.start("output")).append(current);
        copied = block.start() + sample.end("output");
      }
    }
    if (REWRITE) {
      Files.writeString(HOME.resolve(page.file()), updated + page.text().substring(copied));
    } else {
      assertAll(checks);
    }
  }

  private String run(ShownCommand command) {
    var arguments = new ArrayList<String>();
    var previous = "";
    for (var word : command.arguments()) {
      if (OUTPUT_OPTIONS.contains(previous) || Files.exists(directory.resolve(word))) {
        arguments.add(directory.resolve(word).toString());
      } else if (word.startsWith("spec/") || word.startsWith("checker/")) {
        arguments.add(HOME.resolve(word).toString());
      } else {
        arguments.add(word);
      }
      previous = word;
    }
    if (arguments.size() == 2 && arguments.getFirst().equals("assignment")) {
      // The default directory would be in the test's working directory.
      arguments.add(directory.resolve(arguments.getLast()).toString());
    }
    var result = InProcess.run(arguments);
    assertNotEquals(ExitCodes.NOT_DECIDED, result.exitCode(), command + ": " + result.output());
    return result.output().replace(directory + "/", "").replace(HOME + "/", "");
  }

  /// Creates the files that a page shows in full, and compiles the Java ones to `target/classes`.
  private void createFiles(Page page) throws IOException {
    var sources = new ArrayList<String>();
    for (var block : page.blocks()) {
      if (block.fileName().isPresent()) {
        var file = directory.resolve(block.fileName().get());
        Files.createDirectories(file.getParent());
        Files.writeString(file, block.content());
        if (block.language().equals("java")) {
          sources.add(file.toString());
        }
      }
    }
    if (!sources.isEmpty()) {
      var classes = directory.resolve("target/classes").toString();
      sources.addAll(
          0, List.of("-proc:none", "-cp", System.getProperty("java.class.path"), "-d", classes));
      var errors = new ByteArrayOutputStream();
      ToolProvider.getSystemJavaCompiler()
          .run(null, errors, errors, sources.toArray(new String[0]));
      assertEquals("", errors.toString(UTF_8), page.toString());
    }
  }

  @Test
  @Tag("exhaustive")
  void everyJavaSampleCompilesOrIsAnExcerpt() throws IOException {
    for (var page : Page.all()) {
      createFiles(page);
      for (var block : page.blocks()) {
        assertTrue(
            !block.language().equals("java")
                || block.fileName().isPresent()
                || block.excerptOf().isPresent(),
            page + ": neither a whole file nor an excerpt:\n" + block.content());
      }
    }
  }

  @Test
  void everyExcerptIsInItsFile() {
    var outdated = new ArrayList<String>();
    int excerpts = 0;
    for (var page : Page.all()) {
      for (var block : page.blocks()) {
        if (block.excerptOf().isPresent()) {
          excerpts++;
          var source = TextFiles.read(HOME.resolve(block.excerptOf().get()));
          if (!new ShownOutput("...\n" + code(block.content()) + "...\n").matches(code(source))) {
            outdated.add(page + ": " + block.excerptOf().get());
          }
        }
      }
    }
    assertEquals(List.of(), outdated);
    assertNotEquals(0, excerpts);
  }

  /// Returns Java or TLA+ source without indentation, blank lines and comment lines.
  private static String code(String source) {
    return source
        .lines()
        .map(String::strip)
        .filter(line -> !line.matches("|//.*|\\(\\*.*|\\\\\\*.*"))
        .collect(joining("\n", "", "\n"));
  }

  @Test
  void everyCommandNamesOnlyThingsThatExist() {
    var unknown = new ArrayList<String>();
    int commands = 0;
    for (var page : Page.all()) {
      var files = page.blocks().stream().flatMap(block -> block.fileName().stream()).toList();
      for (var command : ShownCommand.on(page)) {
        commands++;
        command.unknownWords().stream()
            .filter(word -> !files.contains(word + ".java"))
            .filter(word -> !page.text().contains("INVARIANT " + word.replace(" fails", "\n")))
            .forEach(word -> unknown.add(page + ": " + word + " in " + command));
      }
    }
    assertEquals(List.of(), unknown);
    assertTrue(commands > 100, "only " + commands + " commands are recognised");
  }

  @Test
  void misspeltNamesAreReported() {
    assertEquals(List.of("chek"), ShownCommand.parse("chek cancel").unknownWords());
    assertEquals(
        List.of("cancle", "--al", "MatchCancl", "sund"),
        ShownCommand.parse("check cancle --al --repair MatchCancl --protocol sund # why")
            .unknownWords());
    assertEquals(List.of("cancel"), ShownCommand.parse("findings cancel").unknownWords());
    assertEquals(
        List.of("seed+Nix"), ShownCommand.parse("diff cancel seed+Nix sound").unknownWords());
    assertEquals(
        List.of("NixInv fails"), ShownCommand.parse("find cancel 'NixInv fails'").unknownWords());
  }
}
