package tern.engine.run;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import tern.harness.Check;
import tern.harness.Fuzz;
import tern.harness.Machine;
import tern.harness.Polling;
import tern.harness.Violation;

/// The error of a [Check] or a [Fuzz] with several violations.
class FailureReportTest {
  private static final Polling BROKEN =
      new Polling((system, monitor) ->
          system
              .sometimes("Beyond", it -> it.state(monitor).number() > 9)
              .always("Early", it -> it.state(monitor).number() < 2)
              .always(
                  "Sane",
                  it -> {
                    if (it.state(monitor).number() == 3) {
                      throw new IllegalStateException("the third poll");
                    }
                    return true;
                  })
              .eventually("Stuck", it -> it.state(monitor).number() == 1));

  private static AssertionError failure(Executable test) {
    var error = assertThrows(AssertionError.class, test);
    assertEquals(AssertionError.class, error.getClass());
    return error;
  }

  private static List<String> lines(Throwable error) {
    return String.valueOf(error.getMessage()).lines().toList();
  }

  /// Requires that each line about a saved trace names the property that its file concludes with.
  private static void requireOwnFiles(AssertionError error, List<String> names) throws IOException {
    var saved = lines(error).stream().filter(it -> it.startsWith("To step through")).toList();
    assertEquals(names.size(), saved.size());
    for (int i = 0; i < names.size(); i++) {
      var parts = saved.get(i).split(": tern page ", 2);
      assertTrue(parts[0].contains(names.get(i)), parts[0]);
      var trace = Files.readString(Path.of(parts[1].replace("'", "")));
      assertTrue(trace.contains("✗ " + names.get(i)), parts[1]);
    }
  }

  @Test
  void aCheckNamesItsViolationsFirst() throws IOException {
    var result = Check.of(BROKEN).run();
    var error = failure(result::requireHolds);
    var lines = lines(error);
    assertEquals(
        "Violated: Sane throws IllegalStateException, Beyond, Early, Stuck", lines.getFirst());
    assertEquals(
        result.violations().stream().map(Violation::what).toList(),
        lines.stream().filter(it -> it.startsWith("✗")).toList());
    assertTrue(String.valueOf(error.getMessage()).contains(new ResultText<>(result).summary()));
    assertEquals(1 + 4 + 3 + new ResultText<>(result).summary().lines().count(), lines.size());
    assertEquals("the third poll", error.getSuppressed()[0].getMessage());
    requireOwnFiles(error, List.of("Sane throws", "Early", "Stuck"));

    var diagrams = String.valueOf(requireNonNull(error.getCause()).getMessage());
    result.violations().stream()
        .filter(it -> it.path().length() > 0)
        .forEach(it -> assertTrue(diagrams.contains(it.text()), it::property));
  }

  @Test
  void aFuzzerNamesItsViolationsFirstAndKeepsTheirEndings() throws IOException {
    var result = Fuzz.of(BROKEN).skip("Stuck").seed(1).events(2_000).threads(1).run();
    var error = failure(result::requireHolds);
    var message = String.valueOf(error.getMessage());
    var diagrams = String.valueOf(requireNonNull(error.getCause()).getMessage());
    assertEquals("Violated: Early, Sane throws IllegalStateException", lines(error).getFirst());
    for (var schedule : result.violations().values()) {
      var ending = ((ReplayedSchedule<?, ?>) schedule).ending();
      var diagram = schedule.toString().replace(ending, "");
      assertTrue(message.contains(ending), message);
      assertTrue(diagrams.contains(diagram), diagrams);
      assertFalse(message.contains(diagram), message);
    }
    assertTrue(message.contains("the third poll") && message.contains(".replay("), message);
    assertTrue(lines(error).contains(result.toString().lines().toList().getLast()), message);
    requireOwnFiles(error, List.of("Early", "Sane throws"));
  }

  @Test
  void aFailureWithoutATraceHasNoCause() {
    var machine = new Machine<>(0, n -> Machine.go(1));
    var unreachable = failure(Check.of(machine).sometimes("Two", n -> n == 2)::requireHolds);
    assertEquals("Violated: Two", lines(unreachable).getFirst());
    assertNull(unreachable.getCause());
    var undecided = failure(Check.of(machine)::requireHolds);
    assertTrue(lines(undecided).getFirst().startsWith("Not decided: no property was checked"));
    assertNull(undecided.getCause());
  }
}
