package tern.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.example.Doubtful;
import org.example.Doubtful.Doubt;
import org.example.Mailer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.engine.Step;
import tern.engine.run.JqwikSummary;
import tern.harness.Fuzz;
import tern.harness.Promises;
import tern.harness.Property;
import tern.harness.StateMachine;

/// Tests that `tern fuzz`, [Fuzz] and the sampler that jqwik uses give the same warnings about a
/// protocol. The command takes no simulation.
@Isolated // reads standard error
final class FuzzWarningsTest {
  @ParameterizedTest
  @CsvSource({"NO_STEP, no walk took a step", "NO_PROPERTY, the fuzzer has no property to check"})
  void everyRouteGivesTheWarning(Doubt doubt, String expected) {
    var warnings = warningsOf(doubt);
    assertEquals(1, warnings.size(), warnings::toString);
    assertTrue(warnings.getFirst().startsWith(expected), warnings::toString);
  }

  @Test
  void noRouteWarnsWithoutAReason() {
    assertEquals(List.of(), warningsOf(Doubt.NONE));
    assertEquals(List.of(), warningsOf(Doubt.ENDLESS));
  }

  @Test
  void everyRouteWarnsOfAHistoryWithoutAResult() {
    var warnings = warningsOf(Fuzz.of(new Mailer()), "org.example.Mailer", /* steps= */ 1);
    assertTrue(warnings.stream().anyMatch(it -> it.contains("operation")), warnings::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "org.example.Doubtful$Careless, has changed a field",
    "org.example.Doubtful$Overriding, Linearizable would be ignored",
    "org.example.Doubtful --set doubt=UNUSED_START, initial() would be ignored"
  })
  void theCommandsRefuseWhatTheyWouldIgnore(String protocol, String expected) {
    for (var command : List.of("explore %s", "fuzz %s --events 100 --random-seed 1")) {
      var message = MainTest.tern(2, command.formatted(protocol), Path.of("")).err();
      assertTrue(message.contains(expected), message);
    }
  }

  public record Lamp() implements StateMachine<Lamp.State, String> {
    public enum Light {
      OFF,
      SHINING
    }

    public record State(Light light) {}

    @Override
    public State initial() {
      return new State(Light.OFF);
    }

    @Override
    public List<Step<State, String>> steps(State state) {
      return List.of(new Step<>("Switch", new State(Light.SHINING)));
    }
  }

  @ParameterizedTest
  @CsvSource({"light = \"SHINNG\", has no constant SHINNG", "light = 3, cannot be compared"})
  void anErrorInThePredicateEndsTheSearch(String predicate, String expected) {
    var outcome = MainTest.tern("fuzz", Lamp.class.getName(), "--events", "100", predicate);
    assertEquals(2, outcome.status(), outcome.toString());
    assertTrue(outcome.err().contains(expected), outcome.toString());
  }

  /// Violates `Low` after two steps, and throws after three.
  public record Ramp() implements StateMachine<Ramp.Height, String>, Promises<Ramp.Height> {
    public record Height(int n) {}

    @Override
    public Height initial() {
      return new Height(0);
    }

    @Override
    public List<Step<Height, String>> steps(Height state) {
      if (state.n == 3) {
        throw new IllegalStateException("boom");
      }
      return List.of(new Step<>("Up", new Height(state.n + 1)));
    }

    @Override
    public List<Property<Height>> properties() {
      return List.of(Property.always("Low", it -> it.n < 2));
    }
  }

  @ParameterizedTest
  @CsvSource({"n = 5, 100, 2, true", "n = 5, 2, 0, false", "n = 3, 100, 1, true"})
  void aSearchForAPredicateNamesWhatItMeets(
      String predicate, String steps, int status, boolean throwsOnTheWay) {
    var outcome =
        MainTest.tern(
            "fuzz",
            Ramp.class.getName(),
            predicate,
            "--events",
            "200",
            "--steps",
            steps,
            "--random-seed",
            "1");
    assertEquals(status, outcome.status(), outcome.toString());
    assertTrue(outcome.out().contains("Warning: a walk violated Low"), outcome.out());
    assertEquals(
        throwsOnTheWay,
        outcome.out().contains("a walk threw IllegalStateException: boom"),
        outcome.out());
  }

  private static List<String> warningsOf(Doubt doubt) {
    var protocol = "org.example.Doubtful --set doubt=" + doubt;
    return warningsOf(Fuzz.of(new Doubtful(doubt)), protocol, /* steps= */ 10);
  }

  /// Returns the warnings, which must be the same by every route.
  private static List<String> warningsOf(Fuzz<?, ?> fuzz, String protocol, int steps) {
    var warnings = fuzz.skip("no-step").steps(steps).events(100).seed(1).run().warnings();
    var command =
        "fuzz %s --steps %d --events 100 --random-seed 1 --skip no-step".formatted(protocol, steps);
    assertEquals(texts(warnings), textsIn(MainTest.tern(0, command, Path.of("")).out()));
    assertEquals(texts(warnings), textsIn(printedBySchedules(fuzz, steps)));
    return warnings;
  }

  private static List<String> texts(List<String> sentences) {
    return sentences.stream().map(it -> it.replaceFirst("\\.$", "")).sorted().toList();
  }

  private static List<String> textsIn(String output) {
    return texts(
        output
            .lines()
            .filter(it -> it.startsWith("Warning: "))
            .map(it -> it.replaceFirst("Warning: ", ""))
            .toList());
  }

  private static String printedBySchedules(Fuzz<?, ?> fuzz, int steps) {
    var printed = new ByteArrayOutputStream();
    var standard = System.err;
    System.setErr(new PrintStream(printed, true, UTF_8));
    try {
      var run = new JqwikSummary();
      run.draw(fuzz.sampler(), 1, steps).requireHolds();
      run.close();
    } finally {
      System.setErr(standard);
    }
    return printed.toString(UTF_8);
  }
}
