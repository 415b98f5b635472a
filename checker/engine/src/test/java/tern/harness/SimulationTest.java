package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.harness.Property.always;
import static tern.harness.Property.eventually;
import static tern.harness.Property.sometimes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SimulationTest {
  private final AtomicInteger open = new AtomicInteger();
  private final AtomicInteger calls = new AtomicInteger();

  /// A simulation that adds 1 or 100 to a sum, and passes the sum to `effect`.
  private final class Adder implements Simulation, AutoCloseable {
    private final IntConsumer effect;
    private Supplier<List<String>> steps = () -> List.of("One", "Hundred");
    private IntPredicate leaks = _ -> false;
    private int sum;

    Adder(IntConsumer effect) {
      this.effect = effect;
      open.incrementAndGet();
    }

    @Override
    public List<String> enabled() {
      return steps.get();
    }

    @Override
    public void take(String step) {
      sum += step.equals("One") ? 1 : 100;
      effect.accept(sum);
    }

    @Override
    public void close() throws IOException {
      open.decrementAndGet();
      if (leaks.test(sum)) {
        throw new IOException("a leak");
      }
    }
  }

  private static Fuzz<Adder, String> of(Supplier<Adder> start) {
    return Fuzz.of(start).seed(1).steps(8).events(3_000);
  }

  private Fuzz<Adder, String> adding(IntConsumer effect) {
    return of(() -> new Adder(effect));
  }

  private Fuzz<Adder, String> listing(Supplier<List<String>> steps) {
    return of(() -> {
      var adder = new Adder(_ -> {});
      adder.steps = steps;
      return adder;
    });
  }

  private static Schedule<Adder, String> found(FuzzResult<Adder, String> result, String name) {
    return Objects.requireNonNull(result.violations().get(name), result::toString);
  }

  private static void assertSays(Object result, String... parts) {
    for (var part : parts) {
      assertTrue(result.toString().contains(part), result.toString());
    }
  }

  @Test
  void twoEnabledStepsWithOneNameAreRefused() {
    var fuzz = listing(() -> List.of("One", "Hundred", "One"));
    assertSays(assertThrows(IllegalArgumentException.class, fuzz::run), "steps are called One");
  }

  @Test
  void anInstanceMayServeAnotherWalkOnlyIfItIsReset() {
    var adder = new Adder(_ -> {});
    adder.steps = () -> adder.sum == 0 ? List.of("One", "Hundred") : List.of();
    assertSays(
        assertThrows(IllegalArgumentException.class, of(() -> adder)::run),
        "the simulation of the last walk again");
    Supplier<Adder> resetting =
        () -> {
          adder.sum = 0;
          return adder;
        };
    of(resetting).always("Small", it -> it.sum <= 100).requireHolds();
  }

  private void failOnce(int call) {
    if (calls.incrementAndGet() == call) {
      throw new AssertionError("lost update");
    }
  }

  private static int recurse(int depth) {
    return depth < 0 ? 0 : recurse(depth + 1) + 1;
  }

  @Test
  void aFailureThatDoesNotRecurIsReportedWithItsException() {
    var result = adding(_ -> failOnce(100)).run();
    assertFalse(found(result, "throws AssertionError").holds());
    assertSays(result, "AssertionError: lost update", "✗ throws", "is not deterministic");
  }

  @Test
  void aFailureThatRecursOnlySometimesIsReportedAsSuch() {
    var result = adding(sum -> assertTrue(sum != 100 || calls.incrementAndGet() % 3 == 0)).run();
    assertSays(result, "expected: <true>", "is not deterministic");
  }

  @Test
  void aSamplerKeepsAFailureThatDoesNotRecur() {
    var schedule = adding(_ -> failOnce(3)).sampler().draw(1, 8);
    assertEquals(List.of("throws AssertionError"), schedule.violated());
    assertSays(schedule, "lost update", "is not deterministic");
  }

  @Test
  void stepsThatDifferBetweenRunsAreReportedWithOrWithoutAViolation() {
    var fuzz = listing(() -> List.of("Step" + calls.incrementAndGet()));
    assertEquals(Verdict.NOT_DECIDED, fuzz.run().verdict());
    assertSays(fuzz.run(), "is not deterministic");
    var result = fuzz.check(always("Small", it -> it.sum < 300)).run();
    assertSays(
        found(result, "Small"), "✗ Small does not hold after 3 steps", "is not deterministic");
    var sampler = listing(() -> List.of("Step" + calls.incrementAndGet())).sampler();
    assertSays(sampler.draw(1, 3), "is not deterministic");
  }

  @Test
  void assertionsAtTwoPlacesAreTwoViolations() {
    var result =
        adding(
                sum -> {
                  if (sum == 2) {
                    throw new AssertionError("a harmless one");
                  }
                  if (sum == 301) {
                    throw new AssertionError("data is lost");
                  }
                })
            .run();
    assertEquals("throws AssertionError", result.violations().firstKey());
    assertSays(result.violations().lastKey(), "throws AssertionError at SimulationTest.java:");
    assertEquals(
        List.of(2, 4),
        result.violations().values().stream().map(it -> it.steps().size()).sorted().toList());
    assertSays(result, "a harmless one", "data is lost");
    assertFalse(result.toString().contains("deterministic"), result.toString());
  }

  @Test
  void oneAssertionWithManyMessagesIsOneViolation() {
    assertEquals(1, adding(sum -> assertTrue(sum < 200, "sum " + sum)).run().violations().size());
  }

  @Test
  void aStackOverflowIsAViolationWithItsStepsAndSeed() {
    var result = adding(sum -> recurse(sum == 100 ? 0 : -1)).events(20).run();
    assertEquals(List.of("Hundred"), found(result, "throws StackOverflowError").steps());
    assertSays(result, "SimulationTest.recurse", "random seed 1");
  }

  @Test
  void aPropertyThatThrowsHidesNoOther() {
    var result =
        adding(_ -> {})
            .check(
                always("Ratio", it -> 1 / (it.sum - 1) < 2),
                sometimes("Goal", it -> 1 / (it.sum - 100) > 1),
                always("NotTwo", it -> it.sum != 2))
            .run();
    assertEquals(
        Set.of("Ratio throws ArithmeticException", "Goal throws ArithmeticException", "NotTwo"),
        result.violations().keySet());
    assertEquals(List.of("Goal"), result.unreached());
  }

  @Test
  void aFactoryThatThrowsIsAViolationWithoutSteps() {
    var result =
        of(
                () -> {
                  throw new IllegalStateException("no port");
                })
            .run();
    assertEquals(List.of(), found(result, "throws IllegalStateException").steps());
    assertSays(result, "no port", "random seed 1");
  }

  @Test
  void aFactoryThatStopsWorkingDoesNotKeepTheRunFromEnding() {
    var result =
        of(
                () -> {
                  assertTrue(calls.incrementAndGet() < 20, "too many files");
                  return new Adder(_ -> {});
                })
            .run();
    assertSays(result, "too many files", "3,000 events");
  }

  @Test
  void anExceptionFromCloseIsAViolationWithShrunkSteps() {
    var fuzz =
        of(() -> {
          var adder = new Adder(_ -> {});
          adder.leaks = sum -> sum >= 200;
          return adder;
        });
    var steps = found(fuzz.run(), "close() throws IOException").steps();
    assertEquals(List.of("Hundred", "Hundred"), steps);
    assertSays(fuzz.replay(steps), "IOException: a leak");
  }

  @Test
  @Tag("exhaustive")
  void everyInstanceIsClosedOnce(@TempDir Path corpus) {
    var fuzz = adding(sum -> assertTrue(sum != 301)).threads(2).corpus(corpus);
    var schedule = fuzz.run().violations().firstEntry().getValue();
    assertEquals(0, open.get());
    assertFalse(fuzz.run().holds());
    assertThrows(IllegalArgumentException.class, () -> fuzz.replay("One", "Two"));
    var sampler = fuzz.sampler();
    assertTrue(sampler.shorter(sampler.draw(1, 8)).findFirst().isPresent());
    assertTrue(sampler.shorter(schedule).allMatch(Schedule::holds));
    fuzz.progress(events -> assertEquals(0, events));
    assertThrows(AssertionError.class, fuzz::run);
    assertEquals(0, open.get());
  }

  @Test
  void runningOutOfMemoryKeepsTheViolationsOfTheSameRound() {
    var fuzz =
        adding(_ -> {
          if (calls.incrementAndGet() == 100) {
            throw new OutOfMemoryError("planted");
          }
        });
    assertThrows(OutOfMemoryError.class, fuzz::run);
    calls.set(0);
    var result = fuzz.check(always("Small", it -> it.sum < 200)).run();
    assertEquals(List.of("Small"), found(result, "Small").violated());
    assertSays(result, "The run ended early: java.lang.OutOfMemoryError");
    assertEquals(0, open.get());
  }

  @Test
  void aViolationIsKeptIfMemoryRunsOutWhileItIsShrunk() {
    var fuzz =
        adding(_ -> {
          if (calls.incrementAndGet() > 100) {
            throw new OutOfMemoryError("planted");
          }
        });
    var result = fuzz.check(always("Small", it -> it.sum < 200)).events(100).run();
    assertSays(found(result, "Small"), "No memory was left", "✗ Small", "Again: .replay(");
  }

  @Test
  void theOrderOfTheEnabledStepsDoesNotChangeTheWalks() {
    assertEquals(
        listing(() -> List.of("One", "Hundred")).sampler().draw(1, 30),
        listing(() -> List.of("Hundred", "One")).sampler().draw(1, 30));
  }

  @Test
  void twoPropertiesOfOneNameAreRefused() {
    var fuzz = adding(_ -> {}).check(always("Sum", it -> it.sum < 300));
    for (Property<Adder> twin :
        List.<Property<Adder>>of(sometimes("Sum", _ -> true), eventually("Sum", _ -> true))) {
      assertSays(assertThrows(IllegalArgumentException.class, () -> fuzz.check(twin)), "Sum");
    }
  }
}
