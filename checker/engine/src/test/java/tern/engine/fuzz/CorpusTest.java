package tern.engine.fuzz;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.harness.Property.always;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.engine.Step;
import tern.harness.Fuzz;
import tern.harness.Simulation;
import tern.harness.StateMachine;

class CorpusTest {
  @TempDir private Path directory = Path.of("");

  /// A lock with twelve phases, one letter each. In each phase, one of six keys leads on, and the
  /// others end the walk.
  ///
  /// @param event the format of a step's name
  /// @param shift changes which key is right
  private record Lock(String event, int shift) implements StateMachine<String, String> {
    @Override
    public String initial() {
      return "a";
    }

    @Override
    public List<Step<String, String>> steps(String phase) {
      char at = phase.charAt(0);
      return IntStream.range(0, at < 'l' ? 6 : 0)
          .mapToObj(key ->
              new Step<>(
                  event.formatted(key), key == (at * 5 + shift) % 6 ? "" + (char) (at + 1) : "z"))
          .toList();
    }
  }

  private Fuzz<String, String> lock(String event, int shift) {
    return Fuzz.of(new Lock(event, shift)).seed(1).events(5_000).corpus(directory);
  }

  private List<Path> files() throws IOException {
    try (var files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @CsvSource({"Key(1; %d), 0", "Key(%d), 1"})
  void entriesOfAChangedProtocolAreDroppedAndHideNothing(String event, int shift) {
    assertEquals(List.of(), lock("Key(%d)", 0).always("True", it -> true).run().notes());
    var changed = lock(event, shift).check(always("Shut", it -> !it.equals("l")));
    var result = changed.run();
    assertFalse(result.holds());
    assertEquals(
        List.of(
            "Dropped 11 of 11 corpus entries, because their steps no longer lead to the same states."),
        result.notes());
    assertEquals(List.of(), changed.run().notes());
  }

  @Test
  void anEntryThatStillLeadsToANovelStateIsKeptUnderItsPresentCoverage() throws IOException {
    lock("Key(%d)", 0).run().requireHolds();
    for (var file : files()) {
      Files.writeString(
          file, Files.readString(file).replaceAll(" [0-9a-f]{2}(?=[0-9a-f]{14} )", " 00"));
    }
    var fuzz = lock("Key(%d)", 0).check(always("Shut", it -> !it.equals("l"))).events(400);
    var result = fuzz.run();
    fuzz.corpus(directory.resolve("empty")).run().requireHolds();
    assertFalse(result.holds());
    assertEquals(List.of(), result.notes());
  }

  @Test
  void aNewPropertyIsCheckedOnTheWayToTheStoredEntries() {
    lock("Key(%d)", 0).run().requireHolds();
    var result =
        lock("Key(%d)", 0)
            .check(always("Early", it -> it.charAt(0) < 'h' || it.equals("z")))
            .events(1)
            .run();
    assertEquals(7, result.violations().firstEntry().getValue().steps().size());
  }

  /// A simulation in which every step gives new coverage.
  private static final class Corridor implements Simulation {
    private int at;

    @Override
    public List<String> enabled() {
      return List.of("Go");
    }

    @Override
    public void take(String step) {
      at++;
    }

    @Override
    public String outline() {
      return String.valueOf(at);
    }
  }

  /// Stores 2,000 stale entries of 100 steps each, and then one entry of 200 steps.
  private Fuzz<Corridor, String> largeCorpus() throws IOException {
    var text = new StringBuilder(CorpusFile.HEAD + "\n");
    int line = 1;
    for (int entry = 0; entry <= 2_000; entry++) {
      int length = entry < 2_000 ? 100 : 200;
      for (int step = 1; step <= length; step++, line++) {
        text.append(step == 1 ? 1 : line)
            .append(step < length ? " - Go\n" : " %016x Go\n".formatted(2 * entry));
      }
    }
    Files.writeString(directory.resolve("large.corpus"), text);
    return Fuzz.of(Corridor::new).always("True", it -> true).seed(1).corpus(directory);
  }

  @Test
  @Tag("exhaustive")
  void aLargeCorpusDoesNotDelayTheFirstWalk() throws IOException {
    var result = largeCorpus().events(1).run();
    assertEquals(1, result.events());
    assertEquals(
        "The run ended with 1,001 of 2,001 corpus entries not yet replayed.",
        result.notes().getLast());
  }

  @Test
  @Tag("exhaustive")
  void theRestOfALargeCorpusIsReplayedBetweenTheWalks() throws IOException {
    assertEquals(
        List.of(
            "Dropped 2,000 of 2,001 corpus entries, because their steps no longer lead to the same states."),
        largeCorpus().events(150_000).run().notes().stream()
            .filter(it -> !it.startsWith("Cut off"))
            .toList());
  }

  @Test
  void theTimeLimitEndsTheReplay() throws IOException {
    var result = largeCorpus().time(Duration.ofNanos(1)).run();
    assertEquals(
        List.of("The run ended with 2,001 of 2,001 corpus entries not yet replayed."),
        result.notes());
    assertEquals(
        List.of(
            "no walk took a step, so only the start was checked; make sure that a step is enabled there"),
        result.warnings());
  }

  @Test
  void emptyTornAndNewerFilesAreSkippedAndNamed() throws IOException {
    var fuzz = lock("Key(%d)", 0).check(always("Shut", it -> !it.equals("l")));
    assertFalse(fuzz.run().holds());
    var empty = Files.writeString(directory.resolve("w.corpus"), "");
    var zeros = Files.write(directory.resolve("x.corpus"), new byte[100]);
    var torn = Files.writeString(directory.resolve("y.corpus"), "tern corpus 1\n1 - Key(1)\n2 00f");
    var newer = Files.writeString(directory.resolve("z.corpus"), "tern corpus 2\n");
    var result = fuzz.events(1).run();
    assertFalse(result.holds());
    assertEquals(
        List.of(
            "Skipped "
                + empty
                + ": it is empty, damaged or not in UTF-8; no other file depends on it.",
            "Skipped "
                + zeros
                + ": it is empty, damaged or not in UTF-8; no other file depends on it.",
            "Skipped " + torn + " from line 3 on: that line is damaged.",
            "Skipped " + newer + ": a newer release of Tern wrote it; upgrade to use it."),
        result.notes());
  }

  private static final class Talker implements Simulation {
    private static final List<String> WORDS =
        List.of("a\nb", "\r", "\uFEFF", "\ud800", "\u2028", "", "c ");
    private int said;

    @Override
    public List<String> enabled() {
      return WORDS.subList(said, Math.min(said + 1, WORDS.size()));
    }

    @Override
    public void take(String step) {
      said++;
    }

    @Override
    public String outline() {
      return String.valueOf(said);
    }
  }

  @Test
  void anyNameOfAStepSurvivesInAFile() throws IOException {
    var fuzz =
        Fuzz.of(Talker::new).check(always("Quiet", it -> it.said < 7)).seed(1).corpus(directory);
    var first = fuzz.events(20).run();
    for (var file : files()) {
      Files.writeString(file, Files.readString(file) + "\n");
    }
    var second = fuzz.events(1).run();
    assertFalse(second.holds());
    assertEquals(first.violations(), second.violations());
    assertEquals(List.of(), second.notes());
  }

  @Test
  void aFileInAnotherEncodingIsSkippedWithTheReason() throws IOException {
    var file = Files.writeString(directory.resolve("a"), CorpusFile.HEAD + "\n1 ! Step\n", UTF_16);
    assertEquals(
        "Skipped %s: it is empty, damaged or not in UTF-8; no other file depends on it."
            .formatted(file),
        CorpusFile.read(file).problem().orElseThrow());
  }

  @Test
  void aFileIsSyncedBeforeItIsRenamedAndItsDirectoryAfterwards() {
    var calls = new ArrayList<String>();
    var corpus =
        new CorpusDirectory(
            directory,
            path -> {
              var file = files().getFirst();
              assertTrue(Files.readString(file).endsWith("! Step\n"));
              calls.add(
                  (path.equals(file) ? "file" : path.equals(directory) ? "directory" : path)
                      + (file.toString().endsWith(".corpus") ? " after" : " before"));
            });
    corpus.keep(List.of("Step"));
    assertEquals(List.of("file before", "directory after"), calls);
  }
}
