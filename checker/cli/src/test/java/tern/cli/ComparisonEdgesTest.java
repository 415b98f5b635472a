package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tern.checker.engine.Step;
import tern.harness.Promises;
import tern.harness.Property;
import tern.harness.StateMachine;

/// Tests what a command reports when the comparison of a class with its spec says little or
/// nothing.
@Isolated
@Tag("exhaustive")
final class ComparisonEdgesTest {
  private final Path directory;

  ComparisonEdgesTest(@TempDir Path directory) {
    this.directory = directory;
  }

  record State(int x) {}

  record Next() {}

  public record Flip() implements StateMachine<State, Next>, Promises<State> {
    @Override
    public State initial() {
      return new State(0);
    }

    @Override
    public List<Step<State, Next>> steps(State now) {
      return List.of(new Step<>(new Next(), new State(1 - now.x())));
    }

    @Override
    public List<Property<State>> properties() {
      return List.of(Property.always("Zero", now -> now.x() == 0));
    }
  }

  private void assertOutcome(int status, String text, String definition, String... words)
      throws IOException {
    var module =
        """
        ---- MODULE Flip ----
        EXTENDS Naturals
        VARIABLE x
        Next == x' = 1 - x
        Spec == x = 0 /\\ [][Next]_x
        %s
        ====
        """
            .formatted(definition);
    var file = Files.writeString(directory.resolve("Flip.tla"), module);
    var rest = Stream.of(Flip.class.getName(), "--spec", file.toString());
    var outcome = MainTest.tern(Stream.concat(Stream.of(words), rest).toArray(String[]::new));
    assertEquals(status, outcome.status(), outcome.toString());
    assertTrue((outcome.out() + outcome.err()).contains(text), outcome.toString());
  }

  @Test
  void anErrorInTheSpecDoesNotHideAViolation() throws IOException {
    assertOutcome(1, "Unknown operator", "Wrong == y", "check", "--json");
  }

  @Test
  void aStatePredicateAsAPropertyGivesAWarning() throws IOException {
    Files.writeString(directory.resolve("Flip.cfg"), "SPECIFICATION Spec\nPROPERTY Zero");
    assertOutcome(0, "Warning: Flip.tla:6: Zero is a state predicate", "Zero == x = 0", "conform");
  }

  @Test
  void theClassIsNotBlamedForTheTimeThatTlcTakes() throws IOException {
    var endless = "ASSUME \\A a, b, c \\in 1..10000 : a + b + c > 0";
    System.setProperty("tern.patience", "500");
    try {
      assertOutcome(2, "\"result\":\"not decided\"", endless, "conform", "--time", "2s", "--json");
    } finally {
      System.clearProperty("tern.patience");
    }
  }
}
