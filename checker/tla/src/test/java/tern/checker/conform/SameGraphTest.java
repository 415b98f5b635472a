package tern.checker.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.engine.Step;
import tern.harness.StateMachine;

/// Compares a counter in Java with its TLA+ spec, with various files beside the module.
final class SameGraphTest {
  private static final String COUNTER =
      """
      ---- MODULE Counter ----
      EXTENDS Naturals
      CONSTANT most
      VARIABLE count
      Init == count = 0
      Increase == count < most /\\ count' = count + 1
      Spec == Init /\\ [][Increase]_count
      ====
      """;

  @TempDir private Path directory;
  private Path module;

  record State(int count) {}

  enum Act {
    INCREASE;

    @Override
    public String toString() {
      return "Increase";
    }
  }

  record Counter(int most) implements StateMachine<State, Act> {
    @Override
    public State initial() {
      return new State(0);
    }

    @Override
    public List<Step<State, Act>> steps(State state) {
      return state.count() == most
          ? List.of()
          : List.of(new Step<>(Act.INCREASE, new State(state.count() + 1)));
    }
  }

  @BeforeEach
  void write() throws IOException {
    module = Files.writeString(directory.resolve("Counter.tla"), COUNTER);
  }

  @Test
  @Tag("exhaustive")
  void aClassBesideTheModuleIsNotTakenForOperatorsOfTlc() throws IOException {
    Files.writeString(directory.resolve("Counter.class"), "a protocol");
    assertEquals(4, SameGraph.require(new Counter(3), module).states());
  }

  @Test
  @Tag("exhaustive")
  void commentsAndStringsDeclareNothing() throws IOException {
    var noise = "(* (* old *) CONSTANT least *) Text == \"(* CONSTANT other\" \\* CONSTANT x\n";
    Files.writeString(module, COUNTER.replace("CONSTANT", noise + "CONSTANT"));
    assertEquals(4, SameGraph.require(new Counter(3), module).states());
  }

  @Test
  void aComponentSetsTheConstantOfTheFile() throws IOException {
    Files.writeString(
        module.resolveSibling("Counter.cfg"), "SPECIFICATION Spec\nCONSTANT most = 2");
    var certificate = SameGraph.require(new Counter(3), module);
    assertEquals(4, certificate.states());
    assertEquals(
        List.of("Counter.cfg:2: most is 2 in this file but 3 in Counter, whose value counts"),
        certificate.scope().notes());
  }
}
