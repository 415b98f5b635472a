package tern.checker.cli;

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
import tern.harness.Fuzz;
import tern.harness.JqwikSummary;

/// Tests that `tern fuzz`, [Fuzz] and the sampler that jqwik uses give the same warnings about a
/// protocol. The command takes no simulation.
@Isolated // reads standard error
final class FuzzWarningsTest {
  @ParameterizedTest
  @CsvSource({
    "NO_STEP, no walk took a step",
    "NO_PROPERTY, the fuzzer has no property to check",
    "UNUSED_START, initial() is ignored"
  })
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

  @Test
  void everyRouteWarnsOfAChangedField() {
    var fuzz = Fuzz.of(new Doubtful.Careless());
    var warnings = warningsOf(fuzz, "org.example.Doubtful$Careless", /* steps= */ 10).toString();
    assertTrue(warnings.contains("has changed a field"), warnings);
  }

  @Test
  void everyRouteWarnsOfADroppedProperty() {
    var fuzz = Fuzz.of(new Doubtful.Overriding());
    var warnings = warningsOf(fuzz, "org.example.Doubtful$Overriding", /* steps= */ 10).toString();
    assertTrue(warnings.contains("Kept is ignored"), warnings);
  }

  private static List<String> warningsOf(Doubt doubt) {
    var protocol = "org.example.Doubtful --set doubt=" + doubt;
    return warningsOf(Fuzz.of(new Doubtful(doubt)), protocol, /* steps= */ 10);
  }

  /// Returns the warnings, which must be the same by every route.
  private static List<String> warningsOf(Fuzz<?, ?> fuzz, String protocol, int steps) {
    var warnings = fuzz.steps(steps).events(100).seed(1).run().warnings();
    var command = "fuzz %s --steps %d --events 100 --random-seed 1".formatted(protocol, steps);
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
