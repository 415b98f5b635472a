package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands in `src/test/resources/transcripts` and compares their output with the
/// recorded text.
///
/// A line that begins with `$ tern` is a command, and the lines after it are its output. Lines
/// before the first command are a comment. `mvn test -Pexhaustive -Dtest=TranscriptTest
/// -Drewrite=true` records the output again, for review as a diff. `TMP` stands for a temporary
/// directory, `TRACES` for `checker/ceph/src/test/resources/traces`, and `FINDINGS` for
/// `spec/findings`.
final class TranscriptTest {
  private static final Path HOME = Path.of(System.getProperty("tern.home", ".."));
  private static final Path TRANSCRIPTS =
      HOME.resolve("checker/cli/src/test/resources/transcripts");
  private static final Path TRACES = HOME.resolve("checker/ceph/src/test/resources/traces");
  private static final Path FINDINGS = HOME.resolve("spec/findings");
  private static final List<String> SLOW =
      List.of(
          "diff.txt",
          "failures.txt",
          "killpoints.txt",
          "own-actors.txt",
          "own.txt",
          "own-names.txt",
          "own-spec.txt",
          "own-options.txt",
          "own-mistakes.txt",
          "reduce.txt",
          "waiting.txt");
  private static final boolean REWRITE = Boolean.getBoolean("rewrite");
  private static final String PROMPT = "$ tern ";
  private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|'([^']*)'|(\\S+)");

  @TempDir private Path directory = Path.of("");

  @TestFactory
  Stream<DynamicTest> quickTranscripts() throws Exception {
    return transcripts(false);
  }

  @TestFactory
  @Tag("exhaustive")
  Stream<DynamicTest> slowTranscripts() throws Exception {
    return transcripts(true);
  }

  private Stream<DynamicTest> transcripts(boolean slow) throws Exception {
    List<Path> files;
    try (Stream<Path> all = Files.list(TRANSCRIPTS)) {
      files =
          all.filter(it -> SLOW.contains(it.getFileName().toString()) == slow).sorted().toList();
    }
    return files.stream()
        .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> check(file)));
  }

  private void check(Path file) throws Exception {
    String expected = Files.readString(file);
    String actual = replay(expected);
    if (REWRITE) {
      Files.writeString(file, actual);
    } else {
      assertEquals(expected, actual, () -> file + " (rewrite with -Drewrite=true)");
    }
  }

  private String replay(String transcript) {
    StringBuilder replayed = new StringBuilder();
    boolean comment = true;
    for (String line : transcript.lines().toList()) {
      if (line.startsWith(PROMPT)) {
        comment = false;
        replayed.append(line).append('\n').append(run(line.substring(PROMPT.length())));
      } else if (comment) {
        replayed.append(line).append('\n');
      }
    }
    return replayed.toString();
  }

  private String run(String command) {
    return run(words(command))
        .replace(directory.toString(), "TMP")
        .replace(TRACES.toString(), "TRACES")
        .replace(FINDINGS.toString(), "FINDINGS");
  }

  private List<String> words(String command) {
    return split(command).stream()
        .map(word ->
            word.replace("TMP", directory.toString())
                .replace("TRACES", TRACES.toString())
                .replace("FINDINGS", FINDINGS.toString()))
        .toList();
  }

  /// Runs a command and returns its output, followed by the exit code if that is not 0.
  static String run(List<String> words) {
    StringWriter output = new StringWriter();
    var args = words.toArray(String[]::new);
    var tern = Main.commandLine(args);
    tern.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
    int status = Main.execute(tern, args);
    return output + (status == 0 ? "" : "[exit " + status + "]\n");
  }

  /// Splits a command line into words, treating quoted text as one word.
  static List<String> split(String command) {
    return WORD.matcher(command)
        .results()
        .map(word ->
            IntStream.rangeClosed(1, 3)
                .mapToObj(word::group)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow())
        .toList();
  }
}
