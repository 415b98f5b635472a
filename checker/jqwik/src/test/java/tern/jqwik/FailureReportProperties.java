package tern.jqwik;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.SampleReportingFormat;
import net.jqwik.api.lifecycle.PerProperty;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import tern.harness.Fuzz;
import tern.harness.Schedule;
import tern.harness.SimulatedStep;
import tern.harness.Simulator;

/// Tests what a property that fails leaves for jqwik's report.
class FailureReportProperties {
  private record Failure(Schedule<?, ?> schedule, AssertionError error) {}

  private static final List<Failure> FAILURES = new ArrayList<>();

  /// Must be locked before a payment, and paid only once.
  static final class Account {
    boolean isLocked;
    boolean hasPaidUnlocked;
    int payments;

    Account(Simulator sim) {
      var node = sim.node("a");
      node.step("Lock", () -> isLocked = true);
      node.step("Pay", this::pay);
      node.show(() -> payments + " payments");
    }

    private void pay() {
      hasPaidUnlocked = !isLocked;
      payments += isLocked ? 1 : 0;
    }
  }

  private static Fuzz<Account, SimulatedStep> paidOnce() {
    return Fuzz.simulate(Account::new).always("PaidOnce", it -> it.payments < 2);
  }

  static final class HasOneDiagram implements PerProperty.Lifecycle {
    @Override
    public void onSuccess() {
      throw new AssertionError("the property has passed");
    }

    @Override
    public PropertyExecutionResult onFailure(PropertyExecutionResult result) {
      var shrunk = String.valueOf(result.throwable().orElseThrow().getMessage());
      assertTrue(
          shrunk.matches(
              "(?s)Violation after 3 steps: PaidOnce\n✗ PaidOnce does not hold after 3 steps"
                  + "\nAgain: .replay\\(\"Lock at a\", \"Pay at a\", \"Pay at a\"\\).*"),
          shrunk);
      var diagram = String.valueOf(result.throwable().orElseThrow().getCause());
      assertTrue(diagram.matches("(?s).*Final state:.*a: 2 payments.*"), diagram);
      var first = FAILURES.getFirst();
      int steps = first.schedule().steps().size();
      assertEquals(
          "Violation after %d steps: PaidOnce (before shrinking)".formatted(steps),
          first.error().getMessage());
      assertEquals(steps + " steps", asSample(first.schedule()));
      return result.mapToSuccessful();
    }
  }

  private static String asSample(Schedule<?, ?> schedule) {
    return ServiceLoader.load(SampleReportingFormat.class).stream()
        .map(ServiceLoader.Provider::get)
        .filter(format -> format.appliesTo(schedule))
        .map(format -> format.report(schedule).toString())
        .findFirst()
        .orElseThrow();
  }

  @Provide
  Arbitrary<Schedule<Account, SimulatedStep>> schedules() {
    return Schedules.of(paidOnce(), 50);
  }

  @Property(seed = "2")
  @PerProperty(HasOneDiagram.class)
  void onlyTheShrunkFailureHasADiagram(
      @ForAll("schedules") Schedule<Account, SimulatedStep> schedule) {
    try {
      schedule.requireHolds();
    } catch (AssertionError e) {
      FAILURES.add(new Failure(schedule, e));
      throw e;
    }
  }

  @Example
  void aScheduleWhoseDiagramNoErrorHasShownIsReportedWithIt() {
    var schedule = paidOnce().replay("Lock at a");
    assertEquals(schedule.toString(), asSample(schedule));
  }

  @Example
  void shrinkingKeepsTheViolatedProperty() {
    var fuzz = paidOnce().always("LockedFirst", it -> !it.hasPaidUnlocked);
    var found = fuzz.replay("Lock at a", "Pay at a", "Pay at a");
    assertEquals(List.of("PaidOnce"), found.violated());
    var shorter = fuzz.sampler().shorter(found).toList();
    assertTrue(!shorter.isEmpty() && shorter.stream().allMatch(Schedule::holds), shorter::toString);
  }
}
