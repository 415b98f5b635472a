package tern.engine.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.engine.diff.GraphDiff;
import tern.engine.explore.Checkpoints;
import tern.engine.explore.Counters;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.RandomSystem;
import tern.engine.explore.StateGraph;
import tern.engine.explore.Stop;
import tern.engine.explore.TextEncoding;
import tern.engine.explore.TwoPhaseCommit;
import tern.engine.system.ExplorationException;
import tern.engine.system.Question;

class CheckpointTest {
  private static final TwoPhaseCommit SYSTEM = new TwoPhaseCommit(3);
  private static final int STATES = 288;
  private static final Duration NEVER = Duration.ofDays(1);
  private static final RandomSystem BAGS = RandomSystem.varied(20);

  private static final TreeMap<String, String> IDENTITY = new TreeMap<>();

  static {
    IDENTITY.put("system", "two-phase commit");
  }

  @TempDir private Path directory = Path.of("");

  private Path file() {
    return directory.resolve("checkpoint");
  }

  private static List<Question<TwoPhaseCommit.Whole, TwoPhaseCommit.Node>> questions() {
    return List.of(TwoPhaseCommit.CONSISTENT, TwoPhaseCommit.ALL_COMMITTED);
  }

  private static StateGraph<TwoPhaseCommit.Whole, String> explore() {
    return new Explorer(2).explore(SYSTEM, questions(), Limits.NONE, ExploreProgress.NONE);
  }

  private static StateGraph<TwoPhaseCommit.Whole, String> explore(
      CheckpointFile file, int threads, int states, Duration interval) {
    var checkpoints =
        new Checkpoints<>(
            file,
            TextEncoding.COMMIT,
            interval,
            message -> {
              throw new IllegalStateException(message);
            });
    var limits = new Limits(states, NEVER);
    return new Explorer(threads)
        .explore(SYSTEM, questions(), limits, ExploreProgress.NONE, checkpoints);
  }

  private StateGraph<TwoPhaseCommit.Whole, String> save(int states) {
    return explore(CheckpointFile.create(file(), IDENTITY), 2, states, NEVER);
  }

  private StateGraph<TwoPhaseCommit.Whole, String> resume() {
    return explore(CheckpointFile.open(file()), 2, Integer.MAX_VALUE, NEVER);
  }

  /// Returns a graph's counts, verdicts, states, paths and steps as lines, for comparison.
  private static List<String> dump(StateGraph<?, ?> graph) {
    var lines = new ArrayList<String>();
    lines.add(graph.actionCounts() + " " + graph.depth() + " " + graph.verdicts());
    for (int number = 0; number < graph.size(); number++) {
      var line = new StringBuilder(graph.state(number) + " by " + graph.path(number) + " to");
      graph.forEachStep(number, (event, next) -> line.append(' ').append(event).append(next));
      lines.add(line.toString());
    }
    return lines;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 7})
  void aRepeatedlyResumedExplorationEqualsAnUninterruptedOne(int threads) {
    save(1);
    for (int states = 20; states < STATES; states += 37) {
      var graph = explore(CheckpointFile.open(file()), threads, states, NEVER);
      assertTrue(graph.resumed() > 0 && graph.resumed() < graph.size());
      assertFalse(graph.complete());
    }
    assertEquals(dump(explore()), dump(resume()));
  }

  private static StateGraph<RandomSystem.Whole, Integer> exploreBags(
      CheckpointFile file, int states) {
    var encoding =
        new TextEncoding<Integer, RandomSystem.Bit, Integer>(
            String::valueOf,
            Integer::valueOf,
            text -> {
              var digits = text.replaceAll("\\D", "");
              return new RandomSystem.Bit(digits.charAt(0) - '0', digits.charAt(1) - '0');
            },
            Integer::valueOf);
    var checkpoints = new Checkpoints<>(file, encoding, NEVER, Assertions::fail);
    return new Explorer(2)
        .explore(BAGS, List.of(), new Limits(states, NEVER), ExploreProgress.NONE, checkpoints);
  }

  @Test
  void aSearchOfUnorderedChannelsWithInitialMessagesIsResumed() {
    var whole = new Explorer(1).explore(BAGS, List.of(), Limits.NONE, ExploreProgress.NONE);
    exploreBags(CheckpointFile.create(file(), IDENTITY), whole.size() / 2);
    var resumed = exploreBags(CheckpointFile.open(file()), Integer.MAX_VALUE);
    assertTrue(resumed.resumed() > 50 && whole.starts() > 1);
    assertEquals(dump(whole), dump(resumed));
    assertTrue(GraphDiff.of(whole, resumed).equal());
  }

  @Test
  void theNameOfANewFileIsSynced() {
    var file = directory.resolve("new");
    var synced = new ArrayList<List<Object>>();
    CheckpointFile.create(file, new TreeMap<>(), it -> synced.add(List.of(it, Files.exists(file))))
        .close();
    assertEquals(List.of(List.of(directory, true)), synced);
  }

  @Test
  void aCheckpointAfterEachChunkChangesNothing() {
    var graph =
        explore(CheckpointFile.create(file(), IDENTITY), 2, Integer.MAX_VALUE, Duration.ZERO);
    assertEquals(dump(explore()), dump(graph));
    try (var file = CheckpointFile.open(file())) {
      assertTrue(file.commits() > 2, () -> file.commits() + " commits");
    }
    assertEquals(dump(explore()), dump(resume()));
  }

  @Test
  void resumingACompleteExplorationWritesNothing() throws IOException {
    save(Integer.MAX_VALUE);
    byte[] before = Files.readAllBytes(file());
    var graph = resume();
    assertEquals(STATES, graph.resumed());
    assertEquals(dump(explore()), dump(graph));
    assertEquals(before.length, Files.size(file()));
  }

  @Test
  void aLimitBelowTheSavedStatesStopsImmediately() {
    save(100);
    var graph = explore(CheckpointFile.open(file()), 2, 50, NEVER);
    assertEquals(101, graph.size());
    assertEquals(Stop.STATES, graph.stopped().orElseThrow());
  }

  @Test
  @Tag("exhaustive")
  void aChangeToAnyByteLeavesTheCountsRightOrIsRefused() throws IOException {
    save(100);
    resume();
    byte[] bytes = Files.readAllBytes(file());
    int refused = 0;
    for (int i = 0; i < bytes.length; i++) {
      byte[] changed = bytes.clone();
      changed[i] ^= (byte) (1 << i % 8);
      Files.write(file(), changed);
      refused += refusedOrRight() ? 1 : 0;
    }
    // Only damage to a slot is tolerated: the older slot is unused, and it stands in for a damaged
    // newer one.
    assertEquals(bytes.length - 2 * CheckpointSlot.SIZE, refused);
  }

  @Test
  @Tag("exhaustive")
  void aTruncatedFileIsRefused() throws IOException {
    save(100);
    resume();
    byte[] bytes = Files.readAllBytes(file());
    for (int length = 0; length < bytes.length; length++) {
      Files.write(file(), Arrays.copyOf(bytes, length));
      assertTrue(refusedOrRight(), length + " bytes");
    }
  }

  private boolean refusedOrRight() {
    try {
      var graph = resume();
      assertEquals(STATES, graph.size());
      assertEquals(1145, graph.transitions());
      assertEquals(11, graph.depth());
      return false;
    } catch (CheckpointException e) {
      var line = String.valueOf(e.getMessage());
      assertTrue(line.startsWith(file().toString()) && !line.contains("\n"), line);
      return true;
    }
  }

  @Test
  void bytesAfterTheLastCommitAreIgnored() throws IOException {
    save(100);
    byte[] bytes = Files.readAllBytes(file());
    Files.write(file(), Arrays.copyOf(bytes, 2 * bytes.length));
    assertEquals(101, resume().resumed());
    assertEquals(dump(explore()), dump(resume()));
  }

  @Test
  void aForeignFileOrFormatIsRefused() throws IOException {
    Files.writeString(file(), "This is a text, and long enough to be something else.");
    var none = assertThrows(CheckpointException.class, this::resume);
    assertEquals(file() + " is not a Tern checkpoint", none.getMessage());

    Files.delete(file());
    save(100);
    byte[] bytes = Files.readAllBytes(file());
    bytes[11] = 2;
    Files.write(file(), bytes);
    var other = assertThrows(CheckpointException.class, this::resume);
    assertEquals(
        file() + " has checkpoint format 2, but this Tern reads only format 1", other.getMessage());
  }

  @Test
  @SuppressWarnings("try") // the file is only held open
  void twoRunsDoNotShareAFile() {
    save(100);
    try (var _ = CheckpointFile.open(file())) {
      var e = assertThrows(CheckpointException.class, this::resume);
      assertEquals(file() + " is in use by another run", e.getMessage());
    }
  }

  @Test
  void anErrorKeepsTheSavedCheckpoint() throws IOException {
    var file = CheckpointFile.create(file(), IDENTITY);
    var checkpoints = new Checkpoints<>(file, TextEncoding.COUNTERS, Duration.ZERO, message -> {});
    var explorer = new Explorer(2);
    var broken = new Counters(3, 30, -1, 20);
    assertThrows(
        ExplorationException.class,
        () -> explorer.explore(broken, List.of(), Limits.NONE, ExploreProgress.NONE, checkpoints));
    var again =
        new Checkpoints<>(CheckpointFile.open(file()), TextEncoding.COUNTERS, NEVER, message -> {});
    var whole =
        explorer.explore(Counters.of(3, 30), List.of(), Limits.NONE, ExploreProgress.NONE, again);
    assertTrue(whole.resumed() > 1);
    assertEquals(31 * 31 * 31, whole.size());
    assertEquals(3 * 30 * 31 * 31, whole.transitions());
  }

  @Test
  void theReportedBytesAreTheLengthOfTheCheckpointFile(@TempDir Path folder) throws IOException {
    var path = folder.resolve("sized");
    var file = CheckpointFile.create(path, new TreeMap<>());
    var checkpoints =
        new Checkpoints<>(file, TextEncoding.COUNTERS, Duration.ofDays(1), System.err::println);
    new Explorer(1)
        .explore(Counters.of(2, 5), List.of(), Limits.NONE, ExploreProgress.NONE, checkpoints);
    assertEquals(Files.size(path), checkpoints.bytes());
  }
}
