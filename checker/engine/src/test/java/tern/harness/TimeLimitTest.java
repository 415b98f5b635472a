package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.parallel.Isolated;
import tern.checker.engine.Step;
import tern.engine.usercode.HangException;
import tern.testing.TestSeed;

/// A time limit holds wherever a user's code blocks, and loses no violation.
@Tag("seeded")
@Isolated("sets a system property")
class TimeLimitTest {
  private final Semaphore gate = new Semaphore(0);

  /// Counts to 50, and passes each number to `listing` before it lists that number's step.
  private record Counter(IntConsumer listing) implements StateMachine<Integer, String> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer n) {
      listing.accept(n);
      return n < 50 ? List.of(new Step<>("To" + (n + 1), n + 1)) : List.of();
    }
  }

  /// Runs a test with a short limit, and with longer ones if a busy machine does not get far
  /// enough.
  private static void within(Consumer<Duration> test) {
    for (int millis = 60; ; millis *= 4) {
      System.setProperty("tern.patience", String.valueOf(millis));
      try {
        test.accept(Duration.ofMillis(millis));
        return;
      } catch (AssertionError | RuntimeException e) {
        if (millis > 3_000) {
          throw e;
        }
      }
    }
  }

  @AfterEach
  void release() {
    System.clearProperty("tern.patience");
    gate.release(1_000_000);
  }

  private boolean blocksIf(boolean condition) {
    if (condition) {
      gate.acquireUninterruptibly();
    }
    return true;
  }

  /// Sleeps for the whole time. `LockSupport.parkNanos` would return at once if one of the
  /// explorer's locks had left the thread a permit.
  private static void sleep(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private Counter blockingAt(int last) {
    return new Counter(n -> blocksIf(n == last));
  }

  private static void assertHangs(String place, Executable run) {
    assertNames(place, String.valueOf(assertThrows(HangException.class, run).getMessage()));
  }

  private static void assertNames(String place, String message) {
    assertTrue(message.contains(place + "; stack: "), message);
    assertTrue(message.contains("TimeLimitTest.blocksIf("), message);
  }

  /// A state whose hash code takes a while.
  private record Heavy(int number) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Heavy heavy && heavy.number == number;
    }

    @Override
    public int hashCode() {
      sleep(Duration.ofMillis(1));
      return number;
    }
  }

  /// Has initial states that take longer than the patience to store, although each is quick.
  private record ManyStarts() implements StateMachine<Heavy, String> {
    @Override
    public Heavy initial() {
      return new Heavy(0);
    }

    @Override
    public List<Heavy> initialStates() {
      return IntStream.range(0, 600).mapToObj(Heavy::new).toList();
    }

    @Override
    public List<Step<Heavy, String>> steps(Heavy state) {
      return List.of();
    }
  }

  @Test
  @Tag("exhaustive")
  void storingManyInitialStatesIsNoHang() {
    var check = Check.of(new ManyStarts()).always("True", _ -> true);
    var fuzz = Fuzz.of(new ManyStarts()).always("True", _ -> true).seed(1);
    System.setProperty("tern.patience", "400");
    var limit = Duration.ofMillis(1);
    assertThrows(UnboundedException.class, check.maxTime(limit)::run);
    assertEquals(Set.of(), fuzz.time(limit).run().violations().keySet());
  }

  @Test
  void theFuzzerNamesThePathToAStepThatBlocks() {
    within(limit -> {
      assertHangs(
          "steps so far: To1, To2",
          Fuzz.of(blockingAt(2)).seed(TestSeed.VALUE).threads(2).time(limit)::run);
    });
  }

  @Test
  void theFuzzerGivesUpOnAPropertyThatBlocksAtOnce() {
    within(limit -> {
      var fuzz =
          Fuzz.of(blockingAt(-1))
              .seed(TestSeed.VALUE)
              .always("Stuck", n -> blocksIf(true))
              .time(limit);
      assertHangs("steps so far: none", fuzz::run);
    });
  }

  @Test
  void theFuzzerGivesUpOnSimulatedCodeThatHangs() {
    within(limit -> {
      var fuzz =
          Fuzz.simulate(sim -> sim.node("a").step("Block", () -> blocksIf(true)))
              .seed(TestSeed.VALUE);
      assertHangs("steps so far: Block at a", fuzz.time(limit)::run);
    });
  }

  @Test
  void theFuzzerKeepsTheViolationsBeforeAHang() {
    within(limit -> {
      var result =
          Fuzz.of(blockingAt(30))
              .seed(TestSeed.VALUE)
              .always("Small", n -> n < 2)
              .time(limit)
              .run();
      assertEquals(Set.of("Small"), result.violations().keySet());
      assertNames("To30", result.warnings().getFirst());
    });
  }

  @Test
  void aCheckNamesThePathToAStepThatBlocks() {
    within(limit -> {
      assertHangs("steps so far: To1, To2", Check.of(blockingAt(2)).maxTime(limit)::run);
    });
  }

  @Test
  void aCheckNamesTheHandlerThatBlocks() {
    within(limit -> {
      var echo =
          new Actor<Integer, String>() {
            @Override
            public Integer start(Context<String> me) {
              me.send(me.self(), "Ping");
              return 0;
            }

            @Override
            public Integer receive(Integer n, Address from, String message, Context<String> me) {
              blocksIf(n == 30);
              me.send(from, message);
              return n + 1;
            }
          };
      ActorSystem<String> system = actors -> actors.add("a", echo);
      var e = assertThrows(HangException.class, Check.of(system).maxTime(limit)::run);
      assertTrue(e.toString().contains("the step a receives Ping from a has not"), e::toString);
    });
  }

  @Test
  void aCheckGivesUpOnABoundThatBlocksAtOnce() {
    within(limit -> {
      var check = Check.of(blockingAt(-1)).bound(n -> blocksIf(true)).maxTime(limit);
      assertHangs("steps so far: none", check::run);
    });
  }

  @Test
  void aCheckKeepsTheViolationsInTheChunkOfAHang() {
    within(limit -> {
      var fan =
          new StateMachine<Integer, String>() {
            @Override
            public Integer initial() {
              return 0;
            }

            @Override
            public List<Step<Integer, String>> steps(Integer n) {
              return IntStream.range(1, n == 0 ? 40 : 1)
                  .mapToObj(i -> new Step<>("To" + i, i))
                  .toList();
            }
          };
      var result =
          Check.of(fan)
              .always("Small", n -> n < 2)
              .always("Stuck", n -> blocksIf(n % 30 == 3))
              .threads(2)
              .maxTime(limit)
              .run();
      assertEquals("Small", result.violations().getFirst().property());
      assertEquals(List.of("Stuck"), result.undecided());
      assertNames("steps so far: To3", result.warnings().getFirst());
    });
  }

  @Test
  void aCheckGivesUpOnALivenessPropertyThatBlocks() {
    within(limit -> {
      var check = Check.of(blockingAt(-1)).eventually("Stuck", n -> blocksIf(n == 50));
      assertHangs("To49, To50", check.maxTime(limit)::run);
    });
  }

  @Test
  void aCheckGivesUpOnAFairnessConditionThatBlocks() {
    within(limit -> {
      var fairness = Fairness.weak(String.class).where("stuck", event -> blocksIf(true));
      var check = Check.of(blockingAt(-1)).eventually("Ends", n -> n == 50).fair(fairness);
      assertHangs("in a fairness condition", check.maxTime(limit)::run);
    });
  }

  @Test
  void aSlowCallIsNoHang() {
    var slow = new Counter(n -> sleep(Duration.ofMillis(n == 30 ? 60 : 0)));
    assertThrows(UnboundedException.class, Check.of(slow).maxTime(Duration.ofMillis(20))::run);
  }

  @Test
  void theLimitEndsTheShrinking() {
    within(limit -> {
      var begun = new AtomicInteger();
      var fuzz =
          Fuzz.simulate(
                  sim -> {
                    int[] count = {0};
                    begun.incrementAndGet();
                    sleep(Duration.ofMillis(2));
                    sim.node("a").step("Count", () -> count[0]++);
                    return count;
                  })
              .seed(TestSeed.VALUE);
      var result = fuzz.always("Small", it -> it[0] < 10).untilFirst().time(limit).run();
      assertTrue(begun.get() < 3_000, "a whole reduction tries more schedules");
      assertEquals(Set.of("Small"), result.violations().keySet());
    });
  }

  /// Takes a fifth of the limit, and counts the call.
  private static boolean dawdles(Duration limit, AtomicInteger calls) {
    sleep(limit.dividedBy(5));
    return calls.incrementAndGet() > 0;
  }

  @Test
  void theLimitEndsTheCheckOfLiveness() {
    within(limit -> {
      var check = Check.of(blockingAt(-1)).maxTime(limit);
      check.leadsTo("Slow", n -> dawdles(limit, new AtomicInteger()) && n == 49, n -> n == 50);
      assertThrows(UnboundedException.class, check::run);
      assertEquals(List.of("Slow"), check.always("Small", n -> n < 2).run().undecided());
    });
  }

  @Test
  void theLimitEndsTheTestOfASymmetry() {
    within(limit -> {
      var calls = new AtomicInteger();
      var slow = new Counter(n -> blocksIf(n > 40 && !dawdles(limit, calls)));
      var check = Check.of(slow).always("Small", n -> n < 2).symmetry(n -> n).untilFirst();
      assertEquals(1, check.maxTime(limit).run().violations().size());
      assertTrue(calls.get() < 30, calls::toString);
    });
  }

  @Test
  void theLimitEndsTheReplaysOfAViolation() {
    within(limit -> {
      var calls = new AtomicInteger();
      var fuzz =
          Fuzz.simulate(
                  sim -> {
                    sim.node("a").step("Dawdle", () -> dawdles(limit, calls));
                    return calls.get();
                  })
              .seed(TestSeed.VALUE);
      var result = fuzz.always("Idle", before -> calls.get() < before + 3).time(limit).run();
      assertEquals(Set.of("Idle"), result.violations().keySet());
      assertTrue(calls.get() < 20, calls::toString);
    });
  }
}
