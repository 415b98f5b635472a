package tern.harness;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.engine.text.Warning;

/// Tests that a search reports no timeout which only its delays have caused, and never passes if it
/// has hidden a bug in such a walk.
@SuppressWarnings("FutureReturnValueIgnored") // the tasks are observed by their effects
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Execution(CONCURRENT) // the tests mostly wait
final class TimedWaitsTest {
  private static final long TIMEOUT_MILLIS = 150;
  private static final int SLICES = 3;
  private static final List<String> EARLY_READ = List.of("StayBusy at a", "Read at a");
  private static final String THROWS = "throws IllegalStateException";

  private static final class Server implements AutoCloseable {
    final Simulator sim;
    final SimulatedNode node;
    final ScheduledExecutorService pool;
    final CompletableFuture<String> ready = new CompletableFuture<>();
    Executable onClose = () -> {};
    boolean hasGivenUp;
    boolean isWrong;

    Server(Simulator sim) {
      this.sim = sim;
      node = sim.node("a");
      pool = node.newExecutor(sim.budget("delays", 1));
    }

    Server loading() {
      pool.execute(() -> ready.complete("config"));
      return this;
    }

    /// The start takes a task and then a timer. A minute later, another executor waits for it.
    void startInTwoStages() {
      pool.execute(() -> pool.schedule(() -> ready.complete("config"), 10, MILLISECONDS));
      node.newExecutor(sim.budget("unused", 0))
          .schedule(() -> unchecked(() -> await(ready)), 60, SECONDS);
    }

    void once(String step, Executable effect) {
      node.step(step, () -> unchecked(effect)).costs(sim.budget(step, 1));
    }

    void requireReady() {
      isWrong |= !ready.isDone();
    }

    void awaitOrGiveUp() throws Exception {
      try {
        await(ready);
      } catch (TimeoutException e) {
        hasGivenUp = true;
      }
    }

    void poll() throws InterruptedException {
      for (int i = 0; i < 10 && !ready.isDone(); i++) {
        Thread.sleep(TIMEOUT_MILLIS / 10);
      }
    }

    @Override
    public void close() {
      unchecked(onClose);
    }
  }

  private static void unchecked(Executable code) {
    try {
      code.execute();
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  private interface TimedWait {
    boolean succeedsWithin(long millis) throws Exception;
  }

  /// Waits for `TIMEOUT_MILLIS` in all. Tern samples the waiting thread, and so would miss a single
  /// wait that ends during a pause of the JVM. A search replays its violation, but these tests take
  /// one walk.
  private static boolean inSlices(TimedWait wait) throws Exception {
    for (int i = 0; i < SLICES; i++) {
      if (wait.succeedsWithin(TIMEOUT_MILLIS / SLICES)) {
        return true;
      }
    }
    return false;
  }

  private static void await(Future<?> future) throws Exception {
    if (!inSlices(millis -> completesWithin(future, millis))) {
      throw new TimeoutException();
    }
  }

  private static boolean completesWithin(Future<?> future, long millis)
      throws InterruptedException, ExecutionException {
    try {
      future.get(millis, MILLISECONDS);
      return true;
    } catch (TimeoutException _) {
      return false;
    }
  }

  /// Returns a future that a real thread completes.
  private static CompletableFuture<String> disk(long millis) {
    return new CompletableFuture<String>().completeOnTimeout("data", millis, MILLISECONDS);
  }

  private static Fuzz<Server, SimulatedStep> server(Consumer<Server> start) {
    return Fuzz.simulate(
            sim -> {
              var server = new Server(sim);
              start.accept(server);
              return server;
            })
        .always("Right", it -> !it.isWrong)
        .seed(1);
  }

  /// Returns a server that has a coroutine. Its waits are not released early, so they can time out.
  private static Fuzz<Server, SimulatedStep> withCoroutine(Consumer<Server> start) {
    return server(start.andThen(_ -> Thread.startVirtualThread(() -> {})));
  }

  /// Returns the violations that a search would report after these steps, and the end of the walk.
  private static List<String> searched(Consumer<Server> start, List<String> steps) {
    return withCoroutine(start).follow(steps).violated();
  }

  /// Requires that the steps show a violation in a replay, but not in a search.
  private static void assertOnlyReplayFails(Consumer<Server> start, List<String> steps) {
    assertFalse(server(start).replay(steps).holds());
    var fuzz = withCoroutine(start);
    assertEquals(List.of(), fuzz.follow(steps).violated());
    assertTrue(fuzz.fuzzed.system.lastingWarnings().stream().anyMatch(Warning::isDoubt));
  }

  private static void assertRaceIsKept(Consumer<Server> start) {
    assertEquals(List.of("Right"), searched(start, EARLY_READ));
  }

  private static void assertGoesOnWithFewerDelays(Fuzz<Server, SimulatedStep> fuzz) {
    var result = fuzz.run();
    assertEquals(Verdict.NOT_DECIDED, result.verdict(), result::toString);
    assertTrue(result.warnings().toString().contains("later walks"), result::toString);
    assertFalse(result.toString().contains("deterministic"), result::toString);
  }

  @Test
  @Tag("exhaustive")
  void aStartInTwoStagesHasNoViolation() {
    for (int seed = 1; seed <= 6; seed++) {
      assertGoesOnWithFewerDelays(server(Server::startInTwoStages).seed(seed).events(400));
    }
  }

  @Test
  void aTimerThatALateTaskHasSetCountsAsDelayed() {
    var timeout = "Timeout(a, TimedWaitsTest)";
    assertOnlyReplayFails(
        Server::startInTwoStages, List.of("StayBusy at a", "Wait(60000 ms)", timeout, timeout));
  }

  @Test
  @Tag("exhaustive")
  void aCallThatHasOnceWaitedForARealThreadHasNoViolation() {
    var isCold = new AtomicBoolean(true);
    Consumer<Server> start =
        it ->
            it.loading()
                .once(
                    "Read",
                    () -> {
                      for (var part : List.of(it.ready, disk(isCold.getAndSet(false) ? 150 : 0))) {
                        part.get(1, SECONDS);
                      }
                    });
    var fuzz = server(start).events(400);
    assertEquals(List.of(), fuzz.replay("Read at a").violated());
    assertGoesOnWithFewerDelays(fuzz);
  }

  @Test
  void aTimeoutThatFailsOnlyALaterStepIsNotReported() {
    assertOnlyReplayFails(
        it -> {
          it.loading().once("Read", it::awaitOrGiveUp);
          it.once("Use", () -> it.isWrong = it.hasGivenUp);
        },
        List.of("StayBusy at a", "Read at a", "Timeout(a, TimedWaitsTest)", "Use at a"));
  }

  @Test
  void aTimeoutInCloseIsNotReported() {
    assertOnlyReplayFails(
        it -> it.loading().onClose = () -> await(it.ready), List.of("StayBusy at a"));
  }

  @Test
  void aTimeoutInTheCalmPhaseIsNotReported() {
    var fuzz =
        withCoroutine(
                it -> {
                  it.node.schedule("Early", Duration.ZERO, () -> {});
                  it.node.schedule("Read", Duration.ZERO, () -> unchecked(() -> await(it.ready)));
                  it.once("Load", it::loading);
                })
            .afterCalm("Loaded", it -> it.ready.isDone());
    var steps = List.of("Busy at a", "Load at a", "Calm");
    assertEquals(List.of(THROWS), fuzz.replay(steps).violated());
    assertEquals(List.of(), fuzz.follow(steps).violated());
  }

  @Test
  void aRaceAfterALoopOfSleepsIsKept() {
    assertRaceIsKept(it ->
        it.loading()
            .once(
                "Read",
                () -> {
                  it.poll();
                  it.requireReady();
                }));
  }

  @Test
  void aTimeoutOnAMonitorIsNotReported() {
    assertOnlyReplayFails(
        it -> {
          var monitor = new Object();
          it.ready.thenRun(() -> wakeAll(monitor));
          it.loading()
              .once(
                  "Read",
                  () -> {
                    awaitOn(monitor, it.ready);
                    it.requireReady();
                  });
        },
        EARLY_READ);
  }

  private static void wakeAll(Object monitor) {
    synchronized (monitor) {
      monitor.notifyAll();
    }
  }

  @SuppressWarnings("WaitNotInLoop") // the loop is that of the slices
  private static void awaitOn(Object monitor, Future<?> cause) throws Exception {
    var _ =
        inSlices(millis -> {
          synchronized (monitor) {
            monitor.wait(millis);
          }
          return cause.isDone();
        });
  }

  @Test
  void aQueueThatStaysEmptyIsNotReported() {
    assertOnlyReplayFails(
        it -> {
          var queue = new LinkedBlockingQueue<String>();
          it.pool.execute(() -> queue.add("entry"));
          it.once(
              "Read",
              () -> {
                it.isWrong = true;
                while (inSlices(millis -> queue.poll(millis, MILLISECONDS) != null)) {
                  it.isWrong = false;
                }
              });
        },
        EARLY_READ);
  }

  @Test
  void aTimeoutOfATaskThatNeedsARealThreadIsNotReported() {
    assertOnlyReplayFails(
        it -> {
          it.pool.execute(() -> disk(20).thenAccept(it.ready::complete));
          it.once("Read", () -> await(it.ready));
        },
        EARLY_READ);
  }

  /// The code could log a timeout outside the walk, where it cannot be taken back.
  @Test
  void aLongTimeoutDoesNotExpireInASearch() {
    var timeouts = new AtomicInteger();
    assertGoesOnWithFewerDelays(
        server(it ->
                it.loading()
                    .once(
                        "Read",
                        () -> {
                          try {
                            it.ready.get(450, MILLISECONDS);
                          } catch (TimeoutException e) {
                            timeouts.incrementAndGet();
                          }
                        }))
            .events(2_000));
    assertEquals(0, timeouts.get());
  }

  @Test
  void aSamplerReportsNoTimeoutEither() {
    var sampler = server(it -> it.loading().once("Read", () -> await(it.ready))).sampler();
    for (int seed = 0; seed < 30; seed++) {
      sampler.draw(seed, 10).requireHolds();
    }
  }

  /// Returns a server whose `Read` waits for something else, and then needs the task.
  private static Consumer<Server> racesAfter(Executable wait) {
    return it ->
        it.loading()
            .once(
                "Read",
                () -> {
                  wait.execute();
                  it.requireReady();
                });
  }

  @Test
  void aRaceWhoseStepSleepsIsKept() {
    assertRaceIsKept(racesAfter(() -> Thread.sleep(TIMEOUT_MILLIS)));
  }

  @Test
  void aRaceBesideARealThreadIsNotDecided() {
    assertOnlyReplayFails(
        racesAfter(() -> inSlices(millis -> disk(millis).get(10, SECONDS) == null)), EARLY_READ);
  }

  /// One node waits briefly for its task, and ignores the outcome. Another has a race.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("exhaustive")
  void aHarmlessWaitNeverHidesARaceInAPass(boolean onMonitor) {
    Consumer<Server> start =
        it -> {
          var monitor = new Object();
          var hasWaited = new AtomicBoolean();
          it.loading()
              .once(
                  "Stop",
                  () -> {
                    if (!onMonitor) {
                      it.awaitOrGiveUp();
                    } else if (!it.ready.isDone()) {
                      awaitOn(monitor, it.ready);
                    }
                    hasWaited.set(true);
                  });
          var store = it.sim.node("store");
          var disk = store.newExecutor(it.sim.budget("disk delays", 2));
          store
              .step("Write", () -> disk.execute(() -> it.isWrong |= hasWaited.get()))
              .when(() -> !hasWaited.get())
              .costs(it.sim.budget("writes", 2));
        };
    for (int seed = 1; seed <= 3; seed++) {
      var result = server(start).seed(seed).events(2_000).untilFirst().run();
      assertNotEquals(Verdict.PASSED, result.verdict(), result::toString);
    }
  }

  @Test
  void aRaceBeforeAWaitIsKeptIfItFailsOnlyALaterStep() {
    Consumer<Server> start =
        it -> {
          var wasEarly = new AtomicBoolean();
          it.loading()
              .once(
                  "Read",
                  () -> {
                    wasEarly.set(!it.ready.isDone());
                    it.poll();
                  });
          it.once("Use", () -> it.isWrong = wasEarly.get());
        };
    assertEquals(List.of("Right"), searched(start, Copy.with(EARLY_READ, "Use at a")));
  }

  @Test
  @Tag("exhaustive")
  void aSearchFindsARaceBesideASleep() {
    var sampler = server(racesAfter(() -> Thread.sleep(40))).sampler();
    int seed = 0;
    while (sampler.draw(seed, 10).holds()) {
      assertTrue(++seed < 100, "the race was not found");
    }
  }

  @Test
  @Tag("exhaustive")
  void aHarmlessLoopOfSleepsDoesNotEndTheDelays() {
    var fuzz =
        server(it -> {
          it.loading().once("Poll", it::poll);
          it.once("Read", it::requireReady);
        });
    assertFalse(fuzz.follow(List.of("StayBusy at a", "Poll at a", "Read at a")).holds());
    assertFalse(fuzz.fuzzed.system.lastingWarnings().toString().contains("later walks"));
  }

  @Test
  @Tag("exhaustive")
  void aReplayWithALongTimeoutHasNoVerdict() {
    var fuzz = server(it -> it.loading().once("Read", () -> it.ready.get(60, SECONDS)));
    assertThrows(IllegalStateException.class, fuzz.replay(EARLY_READ)::holds);
  }
}
