package tern.checker.conform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.engine.Step;
import tern.harness.StateMachine;
import tern.support.JavaLauncher;

@Tag("exhaustive")
final class KeptTlcTest {
  private static final String MODULE =
      """
      ---- MODULE Still ----
      EXTENDS Integers
      CONSTANT Start
      VARIABLE n
      Init == n = Start
      Next == GUARD /\\ n' = n + 1
      ====
      """;

  record State(int n) {}

  enum Event {
    Next
  }

  /// A user's program, which replays a spec and exits.
  record Still() implements StateMachine<State, Event> {
    static void main(String[] args) {
      System.out.println(SameGraph.of(new Still(), Path.of(args[0])).replay(10, 1).states());
    }

    @Override
    public State initial() {
      return new State(-1);
    }

    @Override
    public List<Step<State, Event>> steps(State now) {
      return now.n < 0 ? List.of(new Step<>(Event.Next, new State(now.n + 1))) : List.of();
    }
  }

  /// A negative constant needs generated modules, which are in a temporary directory.
  @ParameterizedTest
  @CsvSource({"n < 0, 0, 2", "Unknown, 1, Unknown operator"})
  void aReplayLeavesNoTemporaryFile(String guard, int status, String printed, @TempDir Path home)
      throws Exception {
    var module = Files.writeString(home.resolve("Still.tla"), MODULE.replace("GUARD", guard));
    Files.writeString(home.resolve("Still.cfg"), "INIT Init NEXT Next CONSTANT Start = -1");
    var temporary = Files.createDirectory(home.resolve("temporary"));
    var process =
        new ProcessBuilder(
                JavaLauncher.PATH,
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                System.getProperty("java.class.path"),
                Still.class.getName(),
                module.toString())
            .redirectErrorStream(true)
            .start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(status, process.waitFor(), output);
    assertTrue(output.contains(printed), output);
    try (var left = Files.list(temporary)) {
      assertEquals(List.of(), left.toList());
    }
  }
}
