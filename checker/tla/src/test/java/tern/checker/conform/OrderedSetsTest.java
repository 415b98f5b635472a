package tern.checker.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.engine.Step;
import tern.harness.StateMachine;

/// Tests the comparison of a class whose states have equal sets in different orders.
final class OrderedSetsTest {
  private static final String MODULE =
      """
      ---- MODULE Desk ----
      EXTENDS Naturals
      VARIABLES first, waiting
      Arrive == first = 0 /\\ first' \\in {1, 2} /\\ waiting' = {1, 2}
      Serve == first \\in waiting /\\ waiting' = waiting \\ {first} /\\ UNCHANGED first
      Spec == first = 0 /\\ waiting = {} /\\ [][Arrive \\/ Serve]_<<first, waiting>>
      ====
      """;

  record State(int first, Set<Integer> waiting) {}

  record Desk() implements StateMachine<State, String> {
    @Override
    public State initial() {
      return new State(0, Set.of());
    }

    @Override
    public List<Step<State, String>> steps(State now) {
      if (now.first == 0) {
        return List.of(
            new Step<>("Arrive", new State(1, new TreeSet<>(List.of(1, 2)))),
            new Step<>("Arrive", new State(2, new LinkedHashSet<>(List.of(2, 1)))));
      }
      var rest = Set.copyOf(now.waiting.stream().skip(1).toList());
      return rest.isEmpty() ? List.of() : List.of(new Step<>("Serve", new State(now.first, rest)));
    }
  }

  @Test
  @Tag("exhaustive")
  void eachStateKeepsItsOwnOrder(@TempDir Path directory) throws IOException {
    var module = Files.writeString(directory.resolve("Desk.tla"), MODULE);
    assertEquals(5, SameGraph.of(new Desk(), module).withoutNames().require().states());
  }
}
