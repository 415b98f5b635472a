package tern.checker.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.engine.Step;
import tern.harness.StateMachine;
import tern.tla.tlc.SpecService;
import tern.tla.tlc.TlcJar;

/// Tests that the result of a replay does not depend on what has happened to a kept TLC.
@Tag("exhaustive")
final class ReplayHistoryTest {
  @TempDir private Path directory;

  record Count(int x) {}

  record Inc() {}

  /// Counts up to `last`. The spec has the constant `n`.
  record Counter(int n, int last) implements StateMachine<Count, Inc> {
    @Override
    public Count initial() {
      return new Count(0);
    }

    @Override
    public List<Step<Count, Inc>> steps(Count now) {
      return now.x < last ? List.of(new Step<>(new Inc(), new Count(now.x + 1))) : List.of();
    }
  }

  private Path write(String name, String body) throws IOException {
    return Files.writeString(
        directory.resolve(name + ".tla"), "---- MODULE %s ----\n%s\n====\n".formatted(name, body));
  }

  /// Writes a spec that counts up to `Top`.
  private Path counter(String definitions) throws IOException {
    return write(
        "Counter",
        """
        EXTENDS Naturals, TLC
        CONSTANT n
        VARIABLE x
        %s
        Inc == x < Top /\\ x' = x + 1
        Spec == x = 0 /\\ [][Inc]_x
        """
            .formatted(definitions));
  }

  private static int replay(int n, int last, Path module) {
    return SameGraph.of(new Counter(n, last), module).replay(100, 1).states();
  }

  private static String failure(int n, int last, Path module) {
    var error = assertThrows(AssertionError.class, () -> replay(n, last, module));
    return String.valueOf(error.getMessage()).lines().findFirst().orElseThrow();
  }

  private static SpecService keptProcess(Path module) {
    var comparison = new SpecComparison<>(new Counter(3, 3), module, ComparisonOptions.DEFAULT);
    return KeptTlc.use(comparison, TlcJar.bundled(), it -> it.spec.service());
  }

  @Test
  void anInnerModuleSeesTheConstantsOfEachReplay() throws IOException {
    var module =
        counter(
            """
            ---- MODULE Limits ----
            Half == n \\div 2
            Majority == Half + 1
            ====
            L == INSTANCE Limits
            Top == L!Majority
            """);
    assertEquals(3, replay(3, 2, module));
    assertEquals("Step 3, Inc, is allowed only by the spec", failure(5, 2, module));
  }

  @Test
  void anEditOfAModuleThatALetInstantiatesIsSeen() throws IOException {
    var module = counter("Top == LET B == INSTANCE Bound WITH k <- n IN B!Limit");
    write("Bound", "EXTENDS Naturals CONSTANT k Limit == k");
    assertEquals(4, replay(3, 3, module));
    write("Bound", "EXTENDS Naturals CONSTANT k Limit == k + 1");
    assertEquals("Step 4, Inc, is allowed only by the spec", failure(3, 3, module));
  }

  @Test
  void aDoubtComesAndGoesWithItsConstants() throws IOException {
    var module = counter("ASSUME n = 2 \\/ TLCGet(1) = 0\nTop == n");
    assertEquals(3, replay(2, 2, module));
    var doubt = failure(3, 3, module);
    assertTrue(doubt.endsWith(".skip(\"assumption\")"), doubt);
    assertEquals(3, replay(2, 2, module));
  }

  record Led(String leader) {}

  record Move(String s) {}

  /// The first server leads at the start.
  record Leader(Set<String> servers) implements StateMachine<Led, Move> {
    @Override
    public Led initial() {
      return new Led(Collections.min(servers));
    }

    @Override
    public List<Step<Led, Move>> steps(Led now) {
      return servers.stream().sorted().map(it -> new Step<>(new Move(it), new Led(it))).toList();
    }
  }

  @Test
  void aChoiceAmongStringsDoesNotDependOnEarlierConstants() throws IOException {
    var module =
        write(
            "Leader",
            """
            CONSTANT servers
            VARIABLE leader
            Move(s) == leader' = s
            Spec == leader = (CHOOSE s \\in servers : TRUE) /\\ [][\\E s \\in servers : Move(s)]_leader
            """);
    for (var servers : List.of(Set.of("s2", "s3"), Set.of("s1", "s2", "s3"))) {
      assertEquals(
          servers.size(), SameGraph.of(new Leader(servers), module).replay(100, 1).states());
    }
  }

  @Test
  void aProcessThatHasEndedWhileIdleIsReplaced() throws IOException {
    var module = counter("Top == n");
    keptProcess(module).close();
    assertEquals(4, replay(3, 3, module));
  }

  /// The replay never ends by itself: it has too many states, or one takes too long to evaluate.
  @ParameterizedTest
  @CsvSource({
    "false, 100000000, RefereedSpec.facts",
    "true, 100000000, RefereedSpec.facts",
    "true, 100, SpecAnswers.take"
  })
  void anInterruptEndsAReplayAndItsProcess(boolean hangs, int states, String place)
      throws IOException, InterruptedException {
    var module =
        counter(
            hangs
                ? "Top == IF n > 3 /\\ \\E i, j \\in 0..999999 : i + j < x - x THEN 0 ELSE n"
                : "Top == n");
    var process = keptProcess(module);
    int many = 100_000_000;
    var endless = SameGraph.of(new Counter(many, many), module);
    var replay = new FutureTask<>(() -> endless.replay(states, 1));
    var thread = Thread.ofPlatform().daemon().start(replay);
    while (thread.isAlive() && !List.of(thread.getStackTrace()).toString().contains(place)) {
      Thread.sleep(10);
    }
    thread.interrupt();
    var failure = assertThrows(ExecutionException.class, replay::get);
    assertInstanceOf(IllegalStateException.class, failure.getCause());
    assertFalse(process.isRunning());
  }
}
