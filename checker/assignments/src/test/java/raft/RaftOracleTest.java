package raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import mutants.Grading;
import mutants.Mutant;
import mutants.Mutations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import raft.Solution.Style;
import tern.testing.Sharded;

/// Compares the tests of the assignment with a much longer search, on mutants of the [Solution].
@Tag("exhaustive")
class RaftOracleTest {
  /// Whether walks with other seeds, larger bounds and more steps find a mistake.
  static boolean isWrong(Raft.Handlers<?> server) {
    return Grading.fails(() -> {
      new Walks(new Cluster(server, 3, 4, 6, 4, 2)).requireNoMistake(101, 150_000);
      new Walks(new Cluster(server, 3, 7, 12, 6, 4)).requireNoMistake(102, 150_000);
      new Walks(new Cluster(server, 5, 5, 8, 4, 3)).requireNoMistake(103, 50_000);
    });
  }

  static Optional<Throwable> grade(Raft.Handlers<?> server) {
    return Grading.firstFailure(
        RaftTest.class,
        () ->
            new RaftTest() {
              @Override
              Raft.Handlers<?> server() {
                return server;
              }
            });
  }

  /// Returns a shard of the mutants, which take the styles in turn.
  static Stream<Arguments> mutants() throws IOException {
    var all = Mutations.of(Path.of("src/test/java/raft/Solution.java"));
    var styles = Style.values();
    int size = Boolean.getBoolean("tests.sharded") ? 1 : 2;
    return Grading.shard(all, size)
        .mapToObj(i -> Arguments.of(all.get(i), styles[i % styles.length]));
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theTestsFailEveryWrongMutant(Mutant mutant, Style style, @TempDir Path directory)
      throws Exception {
    var compiled = mutant.compile(List.of(), directory);
    if (compiled.isPresent()) {
      try (var loader = compiled.get()) {
        var server = (Raft.Handlers<?>) Mutant.construct(loader, "raft.Solution", style.name());
        assertTrue(grade(server).isPresent() || !isWrong(server), "a wrong mutant passes");
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = "PLAIN", mode = EnumSource.Mode.EXCLUDE)
  @Sharded(3)
  void theOtherStylesPass(Style style) {
    assertEquals(Optional.empty(), grade(new Solution(style.name())));
  }
}
