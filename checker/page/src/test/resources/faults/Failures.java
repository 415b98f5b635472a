import java.nio.file.*;
import java.util.*;
import tern.checker.conform.SameGraph;
import tern.checker.engine.Step;
import tern.harness.*;

/// Fails three tests, each of which saves its trace in a directory of its name.
public class Failures {
  static class Pair {
    int primary;
    int backup;
    final SimulatedNetwork<Integer> net;

    Pair(Simulator simulator, boolean throwing) {
      var first = simulator.node("primary");
      var second = simulator.node("backup");
      net = simulator.unorderedNetwork();
      net.listen(
          second,
          (from, value) -> {
            if (throwing && value < backup) {
              throw new IllegalStateException("went back to " + value);
            }
            backup = value;
          });
      first
          .step("Write", () -> net.send(first, second, ++primary))
          .costs(simulator.budget("writes", 2));
      second.show(() -> backup);
    }
  }

  public record Count() implements StateMachine<Count.State, Count.Up> {
    public record State(int n) {}

    public record Up() {}

    public State initial() {
      return new State(0);
    }

    public List<Step<State, Up>> steps(State now) {
      return now.n() < 3 ? List.of(new Step<>(new Up(), new State(now.n() + 1))) : List.of();
    }
  }

  static void fail(String name, Runnable test) {
    System.setProperty("tern.traces", name);
    try {
      test.run();
    } catch (AssertionError expected) {
      return;
    }
    throw new IllegalStateException(name + " has passed");
  }

  static void fuzz(boolean throwing) {
    Fuzz.simulate(it -> new Pair(it, throwing))
        .always("Converged", it -> !it.net.inFlight().isEmpty() || it.primary == it.backup)
        .seed(1)
        .events(3000)
        .untilFirst()
        .run()
        .requireHolds();
  }

  public static void main(String[] args) throws Exception {
    fail("diverges", () -> fuzz(false));
    fail("throws", () -> fuzz(true));
    var spec =
        Files.writeString(
            Path.of("Count.tla"),
            """
            ---- MODULE Count ----
            EXTENDS Naturals
            VARIABLE n
            Up == n < 2 /\\ n' = n + 1
            Spec == n = 0 /\\ [][Up]_n
            ====
            """);
    fail("differs", () -> SameGraph.require(new Count(), spec));
  }
}
