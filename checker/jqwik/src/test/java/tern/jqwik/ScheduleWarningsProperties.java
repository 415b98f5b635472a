package tern.jqwik;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;
import tern.harness.Fuzz;
import tern.harness.Schedule;
import tern.harness.SimulatedStep;
import tern.harness.Simulator;

/// The warnings come after a property has ended, so this class tests them after its last one.
class ScheduleWarningsProperties {
  private static final PrintStream STANDARD = System.err;
  private static final ByteArrayOutputStream PRINTED = new ByteArrayOutputStream();

  @BeforeContainer
  static void captureWarnings() {
    System.setErr(new PrintStream(PRINTED, true, UTF_8));
  }

  @AfterContainer
  static void aPassingPropertyNamesItsMissedStepsAndItsSkips() {
    System.setErr(STANDARD);
    assertEquals(
        List.of(
            "Skipped: Negative.",
            "Never happened: Down.",
            "Cut off after 5 steps: 10 of 10 walks; for longer ones, raise steps in Schedules.of(fuzz, steps). Steps in all: 50."),
        PRINTED
            .toString(UTF_8)
            .lines()
            .filter(line -> line.matches("(Warning|Skipped|Never|Cut).*"))
            .toList());
  }

  private static AtomicInteger counter(Simulator sim) {
    var count = new AtomicInteger();
    var node = sim.node("A");
    node.step("Up", count::incrementAndGet);
    node.step("Down", count::decrementAndGet).when(() -> false);
    return count;
  }

  @Provide
  Arbitrary<Schedule<AtomicInteger, SimulatedStep>> schedules() {
    return Schedules.of(
        Fuzz.simulate(ScheduleWarningsProperties::counter)
            .always("Small", count -> count.get() <= 5)
            .sometimes("Positive", count -> count.get() > 0)
            .sometimes("Negative", count -> count.get() < 0)
            .skip("Negative"),
        5);
  }

  @Property(tries = 10)
  void theCounterStaysSmall(@ForAll("schedules") Schedule<AtomicInteger, SimulatedStep> schedule) {
    schedule.requireHolds();
  }

  @Example
  void aGeneratorAlsoWorksOutsideOfJqwik() {
    var generator = schedules().generator(1);
    var drawn = CompletableFuture.supplyAsync(() -> generator.next(new Random(1)).value());
    assertEquals(5, drawn.join().steps().size());
  }
}
