package tern.engine.simulator;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tern.checker.engine.InvalidProtocolException;
import tern.harness.Copy;
import tern.harness.Fuzz;
import tern.harness.SimulatedStep;
import tern.harness.Verdict;

@SuppressWarnings("FutureReturnValueIgnored") // most tasks are observed by their effects
final class SimulatedExecutorTest {
  private static final int PROGRAMS = 300;

  /// Tasks that submit, cancel and inspect other tasks at random, and log what they see.
  private static final class Program {
    private static final int MAX_TASKS = 14;

    /// Delays are so long that real time does not affect their order, and so varied that none tie.
    private static final int MAX_MINUTES = 1_000_000;

    final List<String> log = new ArrayList<>();
    private final ScheduledExecutorService pool;
    private final SplittableRandom random;
    private final List<Future<?>> futures = new ArrayList<>();

    /// The minutes to add to a delay, for a pool whose clock has not moved on.
    private final LongSupplier lag;

    private int tasks;

    Program(long seed, ScheduledExecutorService pool, LongSupplier lag) {
      this.pool = pool;
      this.random = new SplittableRandom(seed);
      this.lag = lag;
      pool.execute(() -> run("start", 5));
    }

    private void run(String name, int calls) {
      log.add(name);
      for (int i = 0; i < calls && tasks < MAX_TASKS; i++) {
        try {
          call("task " + tasks++);
        } catch (RejectedExecutionException e) {
          log.add("rejected");
        }
      }
    }

    private void call(String name) {
      Runnable task = () -> run(name, random.nextInt(3));
      long delay = lag.getAsLong() + random.nextInt(60, MAX_MINUTES);
      switch (random.nextInt(20)) {
        case 0, 1, 2 -> pool.execute(task);
        case 3, 4 -> futures.add(pool.submit(task, name));
        case 5 -> futures.add(pool.schedule(task, -1, MINUTES));
        case 6, 7, 8, 9 -> futures.add(pool.schedule(task, delay, MINUTES));
        case 10 -> futures.add(pool.schedule(throwing(task), delay, MINUTES));
        case 11, 12 -> repeatThrice(task, delay);
        case 13, 14, 15 -> withFuture(it -> log.add("cancel " + it.cancel(false)));
        case 16, 17 -> withFuture(it -> log.add("is " + it.state()));
        case 18 -> pool.shutdown();
        default -> {
          var left = pool.shutdownNow().stream().filter(it -> !((Future<?>) it).isCancelled());
          log.add("left " + left.count());
        }
      }
    }

    private static Callable<String> throwing(Runnable task) {
      return () -> {
        task.run();
        throw new IllegalStateException();
      };
    }

    private void repeatThrice(Runnable task, long delay) {
      var runs = new AtomicInteger();
      int index = futures.size();
      Runnable counted =
          () -> {
            task.run();
            if (runs.incrementAndGet() == 3) {
              futures.get(index).cancel(false);
            }
          };
      futures.add(
          pool.scheduleAtFixedRate(counted, delay, random.nextInt(60, MAX_MINUTES), MINUTES));
    }

    private void withFuture(Consumer<Future<?>> action) {
      if (!futures.isEmpty()) {
        action.accept(futures.get(random.nextInt(futures.size())));
      }
    }

    List<String> result() {
      var result = new ArrayList<>(log);
      futures.forEach(it -> result.add(it.state().toString()));
      result.add("shut down " + pool.isShutdown() + ", terminated " + pool.isTerminated());
      return result;
    }
  }

  /// Runs a program on the JDK's pool. The pool has no thread, and this method runs the head of its
  /// queue without waiting for the delay.
  private static List<String> onTheJdk(long seed) {
    var pool = new ScheduledThreadPoolExecutor(1, _ -> null);
    var now = new long[1];
    var program = new Program(seed, pool, () -> now[0]);
    for (var head = pool.getQueue().peek(); head != null; head = pool.getQueue().peek()) {
      long seconds = ((Delayed) head).getDelay(SECONDS);
      now[0] = Math.max(now[0], Math.ceilDiv(seconds, 60));
      pool.getQueue().remove(head);
      head.run();
    }
    pool.purge(); // lets a pool that is shut down terminate
    return program.result();
  }

  @Test
  @Tag("exhaustive")
  void generatedProgramsBehaveAsOnTheJdksPool() {
    for (long seed = 0; seed < PROGRAMS; seed++) {
      long programSeed = seed;
      var expected = onTheJdk(seed);
      var sampler =
          Fuzz.simulate(
                  sim -> {
                    sim.waits(Duration.ZERO);
                    var pool = sim.node("a").newExecutor(sim.budget("delays", 3));
                    return new Program(programSeed, pool, () -> 0);
                  })
              .sampler();
      for (int walk = 0; walk < 8; walk++) {
        var schedule = sampler.draw(walk, 200);
        assertEquals(
            expected, schedule.states().getLast().result(), seed + ": " + schedule.steps());
      }
    }
  }

  /// Returns a simulation of one node with an executor. Its state is the log that `setup` fills.
  private static Fuzz<List<String>, SimulatedStep> simulate(
      BiConsumer<ScheduledExecutorService, List<String>> onRequest) {
    return Fuzz.simulate(sim -> {
      var log = new ArrayList<String>();
      var node = sim.node("a");
      var pool = node.newExecutor(sim.budget("delays", 1));
      node.step("Request", () -> onRequest.accept(pool, log));
      node.step("Other", () -> log.add("other"));
      node.crashes(sim.budget("crashes", 1), () -> pool.execute(() -> log.add("down")), () -> {});
      return log;
    });
  }

  private record Work(List<String> log) implements Runnable {
    @Override
    public void run() {
      log.add("work");
    }
  }

  private static List<String> after(Fuzz<List<String>, SimulatedStep> fuzz, String... steps) {
    var schedule = fuzz.replay(steps);
    schedule.requireHolds();
    return schedule.states().getLast();
  }

  @Test
  void aTaskRunsInItsStepUnlessTheNodeIsBusy() {
    var fuzz = simulate((pool, log) -> pool.execute(new Work(log)));
    assertEquals(List.of("work", "other"), after(fuzz, "Request at a", "Other at a"));
    assertEquals(
        List.of("other", "work", "work"),
        after(fuzz, "Busy at a", "Request at a", "Other at a", "Timeout(a, Work)", "Request at a"));
  }

  @Test
  void aCrashDiscardsTheTasksAndTheExecutorWorksAgainAfterTheRestart() {
    var fuzz =
        simulate((pool, log) -> {
          pool.execute(new Work(log));
          pool.scheduleWithFixedDelay(() -> log.add("timer"), 1, 1, MINUTES);
        });
    var steps = new ArrayList<>(List.of("Busy at a", "Request at a", "Crash(a)", "Restart(a)"));
    assertEquals(List.of(), after(fuzz, steps.toArray(String[]::new)));
    assertThrows(
        IllegalArgumentException.class, () -> fuzz.replay(Copy.with(steps, "Timeout(a, Work)")));
    steps.add("Request at a");
    assertEquals(List.of("work"), after(fuzz, steps.toArray(String[]::new)));
  }

  @Test
  void afterAPauseOnlyAFixedRateCatchesUp() {
    for (boolean rate : List.of(true, false)) {
      var fuzz =
          simulate(
                  (pool, log) -> {
                    var task =
                        rate
                            ? pool.scheduleAtFixedRate(new Work(log), 100, 100, MILLISECONDS)
                            : pool.scheduleWithFixedDelay(new Work(log), 100, 100, MILLISECONDS);
                    pool.schedule(() -> task.cancel(true), 550, MILLISECONDS);
                  })
              .afterCalm("Never", log -> false);
      var log = fuzz.replay("Request at a", "Wait(500 ms)", "Calm").states().getLast();
      assertEquals(rate ? 5 : 1, log.size());
      assertFalse(Thread.interrupted());
    }
  }

  @Test
  void aRunAtAFixedRateMayPrecedeALaterTaskThatIsDueAtTheSameTime() {
    var fuzz =
        simulate((pool, log) -> {
          pool.scheduleAtFixedRate(new Work(log), 1, 1, SECONDS);
          pool.schedule(() -> log.add("end"), 2, SECONDS);
        });
    var work = "Timeout(a, Work)";
    var end = "Timeout(a, SimulatedExecutorTest)";
    assertEquals(List.of("work", "work", "end"), after(fuzz, "Request at a", work, work, end));
    assertEquals(List.of("work", "end", "work"), after(fuzz, "Request at a", work, end, work));
    assertThrows(
        IllegalArgumentException.class, () -> fuzz.replay("Request at a", work, work, work));
  }

  private static List<String> violations(Consumer<ScheduledExecutorService> request) {
    return List.copyOf(
        simulate((pool, log) -> request.accept(pool))
            .events(200)
            .seed(1)
            .run()
            .violations()
            .keySet());
  }

  @Test
  void noFailedAssertionIsSwallowed() {
    Callable<String> failing =
        () -> {
          throw new AssertionError("lost");
        };
    List<Consumer<ScheduledExecutorService>> requests =
        List.of(
            pool -> pool.submit(failing),
            pool -> pool.execute(new FutureTask<>(failing)),
            pool -> pool.scheduleWithFixedDelay(new FutureTask<>(failing), 1, 1, MINUTES),
            pool -> pool.schedule(failing, 1, MINUTES),
            pool -> new ExecutorCompletionService<String>(pool).submit(failing),
            pool -> pool.scheduleAtFixedRate(() -> Integer.parseInt("lost"), 1, 1, MINUTES));
    for (var request : requests) {
      assertTrue(violations(request).toString().matches(".*(AssertionError|NumberFormat).*"));
    }
    assertEquals(List.of(), violations(pool -> pool.submit(() -> Integer.parseInt("kept"))));
  }

  @Test
  void aFollowUpTaskIsAStepAfterStayBusyButNotAfterBusy() {
    var fuzz = simulate((pool, log) -> pool.execute(() -> pool.execute(new Work(log))));
    var first = "Timeout(a, SimulatedExecutorTest)";
    assertEquals(
        List.of("work", "other"), after(fuzz, "Busy at a", "Request at a", first, "Other at a"));
    assertEquals(
        List.of("other", "work"),
        after(fuzz, "StayBusy at a", "Request at a", first, "Other at a", "Timeout(a, Work)"));
  }

  @Test
  void atTheStartStayBusyHoldsBackTheFactorysTasksAndPoolsOvertakeEachOther() {
    Fuzz<List<String>, SimulatedStep> fuzz =
        Fuzz.simulate(sim -> {
          var log = new ArrayList<String>();
          var node = sim.node("a");
          var delays = sim.budget("delays", 1);
          List.of("write", "reply")
              .forEach(it -> node.newExecutor(delays).execute(() -> log.add(it)));
          return log;
        });
    assertEquals(List.of("write", "reply"), after(fuzz, "Busy at a"));
    assertEquals(
        List.of("reply"),
        after(fuzz, "Seed(3)", "StayBusy at a", "Timeout(a, SimulatedExecutorTest) #2"));
  }

  /// Gives the tasks of a stopped pool to another, and returns the future of one.
  private static Future<?> handOver(ScheduledExecutorService old, ScheduledExecutorService fresh) {
    var future = old.schedule(() -> {}, 1, MINUTES);
    old.shutdownNow().forEach(fresh::execute);
    fresh.close();
    return future;
  }

  @Test
  void anotherPoolTreatsTheTasksOfAStoppedOneAsOnTheJdk() {
    var expected = handOver(new ScheduledThreadPoolExecutor(1), new ScheduledThreadPoolExecutor(1));
    var fuzz =
        Fuzz.simulate(sim -> {
          var node = sim.node("a");
          var delays = sim.budget("delays", 0);
          return handOver(node.newExecutor(delays), node.newExecutor(delays));
        });
    assertEquals(expected.state(), fuzz.replay().states().getLast().state());
  }

  private static void assertDoubts(String text, Fuzz<?, ?> fuzz) {
    var result = fuzz.seed(1).run();
    assertTrue(
        result.verdict() == Verdict.NOT_DECIDED && result.warnings().toString().contains(text),
        result::toString);
  }

  @Test
  void aCaughtRefusalIsADoubt() {
    var fuzz =
        simulate((pool, log) -> assertThrows(Exception.class, () -> pool.submit(() -> 1).get()));
    assertDoubts("a successful wait was never tried", fuzz.events(200));
  }

  @Test
  @Tag("exhaustive")
  @Timeout(120)
  void shortWaitsInManyStepsAddUpToAWarning() {
    var context = new SimulationContext(new DelayPolicy());
    while (!context.hasBlocked && !Thread.currentThread().isInterrupted()) {
      CurrentStep.run(
          WalkDelays.none(context), () -> LockSupport.parkNanos(MILLISECONDS.toNanos(2)));
    }
    assertTrue(context.lastingWarnings().toString().contains("a step blocks"));
  }

  @Test
  void aLambdaWhoseDelayNeverExpiresIsNamedAlthoughAnotherRuns() {
    var fuzz =
        simulate((pool, log) -> {
          pool.schedule(() -> {}, 1, SECONDS);
          pool.schedule(() -> {}, 1, SECONDS).cancel(false);
        });
    var summary = fuzz.events(500).run().toString();
    assertTrue(
        summary.contains("Never happened: the task scheduled at SimulatedExecutorTest.java:"),
        summary);
  }

  @Test
  void anExecutorThatIsCreatedTooLateIsADoubt() {
    var fuzz =
        Fuzz.simulate(sim -> {
          var node = sim.node("a");
          var delays = sim.budget("delays", 1);
          return node.step("Request", () -> node.newExecutor(delays).execute(() -> {}));
        });
    assertDoubts("create an executor in the factory", fuzz.events(20));
  }

  @Test
  @Tag("exhaustive")
  @Timeout(120)
  void aStepThatBlocksIsADoubt() {
    var context = new SimulationContext(new DelayPolicy());
    CurrentStep.run(
        WalkDelays.none(context),
        () -> {
          while (!context.hasBlocked && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(SECONDS.toNanos(1));
          }
        });
    assertTrue(
        context
            .endRun()
            .toString()
            .contains("a step blocks in tern.engine.simulator.SimulatedExecutorTest"));
  }

  @Test
  void missedRunsAtAFixedRateDoNotUseUpTheCalmPhase() {
    var fuzz =
        Fuzz.simulate(
                sim -> {
                  var log = new ArrayList<String>();
                  var node = sim.node("a");
                  var pool = node.newExecutor(sim.budget("delays", 0));
                  sim.waits(Duration.ofHours(1));
                  pool.scheduleAtFixedRate(() -> {}, 1, 1, SECONDS);
                  node.step("Request", () -> pool.schedule(new Work(log), 50, SECONDS));
                  return log;
                })
            .afterCalm("Done", log -> !log.isEmpty())
            .calmSteps(100);
    assertEquals(
        List.of("work"), fuzz.replay("Wait(90000 ms)", "Request at a", "Calm").states().getLast());
    var undecided = fuzz.replay("Wait(900000 ms)", "Request at a", "Calm");
    assertEquals(List.of(), undecided.violated());
    assertFalse(undecided.holds());
    assertFalse(fuzz.replay("Wait(90000 ms)", "Calm").holds());
  }

  @Test
  void waitingForATaskIsRefusedEvenInsideAnother() {
    var error =
        assertThrows(
            InvalidProtocolException.class,
            () -> violations(pool -> pool.submit(() -> pool.submit(() -> 1).get())));
    assertTrue(String.valueOf(error.getMessage()).contains("waits for a task"), error::getMessage);
  }
}
