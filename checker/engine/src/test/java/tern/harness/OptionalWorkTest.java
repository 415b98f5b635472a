package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tern.checker.engine.Move;
import tern.checker.engine.Step;
import tern.engine.run.CheckListener;
import tern.engine.usercode.OptionalWork;
import tern.engine.usercode.Watchdog;

/// Makes a user's code fail only in optional work, which must leave the verdicts as they are.
@Isolated("shortens the patience")
class OptionalWorkTest {
  /// Two nodes with a budget, whose only steps change nothing.
  private static final TwoNodes IDLE =
      new TwoNodes(
          TwoNodes.BOTH_WAYS,
          List.of(1),
          (_, n) -> List.of(Move.owed("Idle", n, List.of())),
          _ -> List.of());

  private final Semaphore gate = new Semaphore(0);
  private final AtomicInteger failures = new AtomicInteger();

  enum Failure {
    HANGS,
    THROWS,
    EXHAUSTS_MEMORY
  }

  private record Counter(Runnable listing) implements StateMachine<Integer, String> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer n) {
      listing.run();
      return n < 5 ? List.of(new Step<>("Add", n + 1)) : List.of();
    }
  }

  @BeforeEach
  void shortenThePatience() {
    System.setProperty("tern.patience", "400");
  }

  @AfterEach
  void release() {
    System.clearProperty("tern.patience");
    gate.release(1_000);
  }

  private Runnable inOptionalWork(Failure failure) {
    return () -> {
      if (Thread.currentThread().getName().equals("tern-optional")) {
        failures.incrementAndGet();
        switch (failure) {
          case HANGS -> gate.acquireUninterruptibly();
          case THROWS -> throw new LinkageError("planted");
          case EXHAUSTS_MEMORY -> throw new OutOfMemoryError("planted");
        }
      }
    };
  }

  @ParameterizedTest
  @EnumSource
  @Tag("exhaustive")
  void aPageLeavesTheFailureOfACheck(Failure failure) {
    var check = Check.of(new Counter(inOptionalWork(failure))).always("Small", n -> n < 3);
    var message =
        String.valueOf(assertThrows(AssertionError.class, check::requireHolds).getMessage());
    assertTrue(message.contains("Small does not hold after 3 steps"), message);
    assertTrue(failures.get() > 0);
  }

  @Test
  void withoutATimeLimitTheTestOfDeterminismStaysOnTheCallersThread() {
    var threads = ConcurrentHashMap.<Thread>newKeySet();
    var fuzz =
        Fuzz.simulate(sim -> {
          sim.node("a").step("Note", () -> threads.add(Thread.currentThread()));
          return sim;
        });
    assertTrue(fuzz.always("True", _ -> true).events(100).run().holds());
    assertEquals(Set.of(Thread.currentThread()), threads);
  }

  /// The only step changes nothing, so a probe asks whether the state is a proper end.
  @ParameterizedTest
  @EnumSource
  void theProbeForAHiddenDeadlockLeavesAPass(Failure failure) {
    var fail = inOptionalWork(failure);
    var check =
        Check.of(IDLE)
            .noDeadlock(_ -> {
              fail.run();
              return false;
            });
    assertTrue(check.run().holds());
    assertEquals(1, failures.get());
  }

  @Test
  void workThatKeepsReportingIsAbandonedToo() {
    System.setProperty("tern.patience", "20");
    assertEquals(
        Optional.empty(),
        OptionalWork.attempt(() -> {
          while (true) {
            Watchdog.atStart();
            LockSupport.parkNanos(1_000_000);
          }
        }));
  }

  /// No state takes long, but all of them take longer than the patience.
  @Test
  void thePageOfASlowTraceIsSaved() {
    var check =
        Check.of(new Counter(() -> {}))
            .always(
                "Costly",
                n -> {
                  boolean isPage = Thread.currentThread().getName().equals("tern-optional");
                  LockSupport.parkNanos(isPage ? 150_000_000 : 0);
                  return true;
                })
            .always("Small", n -> n < 5);
    var message =
        String.valueOf(assertThrows(AssertionError.class, check::requireHolds).getMessage());
    assertTrue(message.contains("in a browser: tern page"), message);
  }

  /// The lasso is known only once the search has ended.
  @Test
  void aListenerHasEveryViolationBeforeTheOptionalWork() {
    var reports = new CopyOnWriteArrayList<String>();
    var _ =
        Check.of(IDLE)
            .eventually("Never", world -> false)
            .noDeadlock(world -> reports.add("optional work"))
            .run(
                new CheckListener<>() {
                  @Override
                  public void at(int states, int waiting, long transitions, int depth) {}

                  @Override
                  public void found(Violation<List<Integer>, String> violation) {
                    reports.add(violation.property());
                  }
                });
    assertEquals(List.of("Never", "optional work"), reports);
  }
}
