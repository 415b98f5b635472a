package rpc;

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import rpc.Rpc.Message;
import tern.harness.Actor;

/// Compares the tests of the assignment with a much longer search, on mutants of the [Solution].
@Tag("exhaustive")
class RpcOracleTest {
  record Submission(
      Rpc.ClientHandlers<?> client, Actor<? extends Rpc.ServerState, Message> server) {
    @SuppressWarnings("unchecked") // the solution's server has these type arguments
    static Submission of(Object client, Object server) {
      return new Submission(
          (Rpc.ClientHandlers<?>) client, (Actor<? extends Rpc.ServerState, Message>) server);
    }

    /// Whether walks with other seeds, larger bounds and more steps find a mistake.
    boolean isWrong() {
      return Grading.fails(() -> {
        new Progress(new Service(client, server, 2, 4, 10, 6, 6)).requireOnWalks(101, 100_000);
        new Progress(new Service(client, server, 3, 5, 20, 12, 10)).requireOnWalks(102, 100_000);
      });
    }

    Optional<Throwable> grade() {
      return Grading.firstFailure(
          RpcTest.class,
          () ->
              new RpcTest() {
                @Override
                Rpc.ClientHandlers<?> client() {
                  return client;
                }

                @Override
                Actor<? extends Rpc.ServerState, Message> server() {
                  return server;
                }
              });
    }
  }

  /// Returns a shard of the mutants, each with and without acknowledgements.
  static Stream<Arguments> mutants() throws IOException {
    var all = Mutations.of(Path.of("src/test/java/rpc/Solution.java"));
    return Grading.shard(all, 1)
        .mapToObj(all::get)
        .flatMap(it -> Stream.of(Arguments.of(it, false), Arguments.of(it, true)));
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theTestsFailEveryWrongMutant(Mutant mutant, boolean acknowledges, @TempDir Path directory)
      throws Exception {
    var compiled = mutant.compile(List.of(), directory);
    if (compiled.isPresent()) {
      try (var loader = compiled.get()) {
        var submission =
            Submission.of(
                Mutant.construct(loader, "rpc.Solution$SolvedClient", acknowledges),
                Mutant.construct(loader, "rpc.Solution$SolvedServer"));
        assertTrue(
            submission.grade().isPresent() || !submission.isWrong(), "a wrong mutant passes");
      }
    }
  }

  @Test
  void aSolutionWithAcknowledgementsPasses() {
    var client = new Solution.SolvedClient(/* acknowledges= */ true);
    assertEquals(Optional.empty(), Submission.of(client, new Solution.SolvedServer()).grade());
  }
}
