package tern.jqwik;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;
import net.jqwik.api.lifecycle.PerProperty;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import tern.checker.engine.Step;
import tern.checker.engine.Strategy;
import tern.harness.Fuzz;
import tern.harness.Schedule;
import tern.harness.StateMachine;

/// Lets two properties of one protocol fail, and checks the trace files that they leave.
class TraceFilesProperties {
  private static final String TRACES = "tern.traces";
  private static final List<String> MESSAGES = new ArrayList<>();

  private record Sum() implements StateMachine<Integer, String> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer n) {
      return List.of(new Step<>("Up", n + 1), new Step<>("Down", n - 1));
    }
  }

  static final class ExpectedFailure implements PerProperty.Lifecycle {
    @Override
    public PropertyExecutionResult onFailure(PropertyExecutionResult result) {
      MESSAGES.add(String.valueOf(result.throwable().orElseThrow().getMessage()));
      return result.mapToSuccessful();
    }
  }

  @BeforeContainer
  static void chooseTheDirectory() throws IOException {
    System.setProperty(TRACES, Files.createTempDirectory("traces").toString());
  }

  @Provide
  Arbitrary<Schedule<Integer, String>> schedules() {
    return Schedules.of(
        Fuzz.of(new Sum()).always("Small", n -> n < 5).strategy(Strategy.UNIFORM), 200);
  }

  @Property(seed = "1")
  @PerProperty(ExpectedFailure.class)
  void aFailingPropertyLeavesItsShrunkTrace(
      @ForAll("schedules") Schedule<Integer, String> schedule) {
    schedule.requireHolds();
  }

  @Property(seed = "1")
  @PerProperty(ExpectedFailure.class)
  void aPropertyThatFailsLikeAnotherLeavesItsOwnTrace(
      @ForAll("schedules") Schedule<Integer, String> schedule) {
    schedule.requireHolds();
  }

  @AfterContainer
  static void eachTestHasItsOwnShrunkTrace() throws IOException {
    var directory = Path.of(System.clearProperty(TRACES));
    try (var list = Files.list(directory)) {
      var files = list.toList();
      assertEquals(3, files.size(), "the same first failure, and two shrunk ones: " + files);
      assertEquals(2, MESSAGES.stream().distinct().count());
      for (var message : MESSAGES) {
        var file = files.stream().filter(it -> message.contains(it.toString())).findAny();
        assertTrue(message.contains("Small does not hold after 5 steps"), message);
        assertTrue(
            Files.readString(file.orElseThrow()).contains("Small does not hold after 5 steps"));
      }
      for (var file : files) {
        Files.delete(file);
      }
    }
    Files.delete(directory);
  }
}
