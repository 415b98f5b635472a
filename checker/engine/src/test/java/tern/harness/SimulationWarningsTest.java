package tern.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Strategy;
import tern.engine.history.HistoryWatch;
import tern.engine.run.JqwikSummary;
import tern.engine.simulator.DelayPolicy;
import tern.engine.verdict.DeterminismCheck;

/// Tests the warnings about a simulation, from [Fuzz] and from the `Sampler` that jqwik uses.
@Isolated // reads standard error
final class SimulationWarningsTest {
  private static final int STEPS = 20;

  static final class State {
    final History<Register.Operation<Integer>, Integer> history = new History<>();
    int count;
  }

  private static Fuzz<State, SimulatedStep> simulate(BiConsumer<Simulator, State> setup) {
    return Fuzz.simulate(
            sim -> {
              var state = new State();
              setup.accept(sim, state);
              return state;
            })
        .always("Positive", it -> it.count >= 0)
        .steps(STEPS)
        .events(200)
        .seed(1);
  }

  /// Returns the warnings about a simulation that passes, which must be the same by both routes.
  private static String printed(Fuzz<?, ?> fuzz) {
    var ofFuzz = withoutCounts(printedBy(fuzz::requireHolds));
    var ofSchedules = withoutCounts(printedBy(() -> sample(fuzz, Schedule::requireHolds)));
    assertEquals(ofFuzz.lines().sorted().toList(), ofSchedules.lines().sorted().toList());
    return ofFuzz;
  }

  /// Asserts that a doubt fails both routes until it is skipped, and returns what they then print.
  private static String doubt(String name, Fuzz<?, ?> fuzz) {
    for (var route :
        List.<Executable>of(fuzz::requireHolds, () -> sample(fuzz, Schedule::requireHolds))) {
      var headline =
          String.valueOf(assertThrows(AssertionError.class, route).getMessage())
              .lines()
              .findFirst()
              .orElseThrow();
      assertTrue(
          headline.startsWith("Not decided: ") && headline.endsWith(".skip(\"" + name + "\")"),
          headline);
    }
    var printed = printed(fuzz.skip(name));
    assertTrue(printed.contains("Skipped: " + name + "."), printed);
    return printed.replace("Skipped: " + name + ".", "").strip();
  }

  /// Asserts that both routes refuse a simulation.
  private static void assertRefused(String text, Fuzz<?, ?> fuzz) {
    for (var route : List.<Executable>of(fuzz::run, () -> sample(fuzz, Schedule::requireHolds))) {
      var error = assertThrows(InvalidProtocolException.class, route);
      assertTrue(error.toString().contains(text), error::toString);
    }
  }

  private static String withoutCounts(String text) {
    return text.replaceAll("(?i).*cut off.*\n?", "").strip();
  }

  private static void sample(Fuzz<?, ?> fuzz, Consumer<Schedule<?, ?>> property) {
    var sampler = fuzz.fuzzed.sampler(Strategy.GUIDED, new DelayPolicy());
    var run = new JqwikSummary();
    new Random(1).longs(100).forEach(seed -> property.accept(run.draw(sampler, seed, STEPS)));
    run.requirePass();
    run.close();
  }

  private static String printedBy(Runnable test) {
    var printed = new ByteArrayOutputStream();
    var standard = System.err;
    System.setErr(new PrintStream(printed, true, UTF_8));
    try {
      test.run();
    } finally {
      System.setErr(standard);
    }
    return printed.toString(UTF_8).strip();
  }

  private static void once(Simulator sim, Runnable effect) {
    sim.node("a").step("Go", effect).costs(sim.budget("goes", 1));
  }

  @Test
  void aGoalThatWasNeverReachedIsNotDecided() {
    var fuzz =
        simulate((sim, it) -> once(sim, () -> it.count++))
            .sometimes("Started", it -> it.count == 1)
            .sometimes("Committed", it -> it.count > 1);
    assertEquals("", doubt("Committed", fuzz));
  }

  @Test
  void aCaughtRefusalIsADoubtOfAReplayToo() {
    var fuzz =
        simulate((sim, it) -> {
          var pool = sim.node("b").newExecutor(sim.budget("delays", 0));
          once(sim, () -> assertThrows(Exception.class, () -> pool.submit(() -> 1).get()));
        });
    assertFalse(fuzz.replay("Go at a").holds());
    var text = printedBy(() -> fuzz.skip("blocking").replay("Go at a").requireHolds());
    assertTrue(text.contains("a successful wait was never tried"), text);
  }

  @Test
  void aSimulationThatIsNotDeterministicIsReported() {
    var walks = new AtomicInteger();
    var fuzz =
        simulate((sim, it) -> {
          once(sim, () -> {});
          int walk = walks.incrementAndGet();
          sim.outline(() -> "walk " + walk);
        });
    assertTrue(
        doubt("nondeterminism", fuzz)
            .matches("Warning: .* the simulation is not deterministic; .*"));
  }

  @Test
  void twoReplaysThatLeaveTheWalkInTheSameWayAreNotTakenForDeterminism() {
    var replies = new ArrayDeque<>(List.of("Refused", "Done", "Done", "Refused"));
    var fuzz =
        simulate((sim, it) -> sim.node("a").schedule(replies.remove(), Duration.ZERO, () -> {}));
    var walk = List.of("Timeout(a, " + replies.remove() + ")");
    assertTrue(DeterminismCheck.doubt(fuzz.subject(), walk).isPresent());
    assertEquals(0, replies.size(), "the third replay differs");
  }

  @Test
  void aHistoryInWhichNoOperationCompletesIsReported() {
    for (boolean completes : List.of(false, true)) {
      var fuzz =
          simulate(
                  (sim, it) -> {
                    it.history.invoke("client", new Register.Read<>());
                    once(sim, completes ? () -> it.history.complete("client", 0) : () -> {});
                  })
              .always("Linearizable", it -> it.history.isLinearizable(new Register<>(0)));
      assertEquals(completes ? "" : "Warning: " + HistoryWatch.NO_RESULT + ".", printed(fuzz));
    }
  }

  @Test
  void aCallFromAnotherThreadIsReported() {
    var fuzz =
        simulate((sim, it) -> {
          var node = sim.node("b");
          Runnable call = () -> node.execute(() -> {});
          once(
              sim,
              () ->
                  CompletableFuture.runAsync(call, task -> new Thread(task, "pool").start())
                      .join());
        });
    assertTrue(
        doubt("threads", fuzz).startsWith("Warning: the thread \"pool\" has called the simulator"));
  }

  private static void startTimerThread() {
    var timer = new Timer(/* isDaemon= */ true);
    timer.cancel();
  }

  @Test
  void aStepThatCreatesAThreadIsReportedWithThePlace() {
    assertEquals(
        "Warning: tern.harness.SimulationWarningsTest.startTimerThread has created a thread, whose tasks and timers were not ordered or checked; give the code an executor of its node.",
        doubt(
            "threads", simulate((sim, it) -> once(sim, SimulationWarningsTest::startTimerThread))));
  }

  private static void startSleeper() {
    Thread.startVirtualThread(() -> LockSupport.parkNanos(Duration.ofDays(1).toNanos()));
  }

  @Test
  void aVirtualThreadForWhichNoStepWaitsIsReportedWithThePlace() {
    var fuzz = simulate((sim, _) -> once(sim, SimulationWarningsTest::startSleeper));
    assertEquals(Verdict.NOT_DECIDED, fuzz.run().verdict());
    assertFalse(fuzz.replay("Go at a").holds());
    assertEquals(
        "Warning: tern.harness.SimulationWarningsTest.startSleeper has created a virtual thread for which no step waits, so its work was not ordered or checked; run it as a coroutine, or give the code an executor of its node.",
        doubt("threads", fuzz));
  }

  @Test
  void aVirtualThreadThatTakesItsTurnInALaterStepIsACoroutine() {
    var fuzz =
        simulate((sim, it) -> {
          var turn = new Semaphore(0);
          var end = new Semaphore(0);
          var stepping = new AtomicReference<>(Thread.currentThread());
          Thread.startVirtualThread(() -> {
            turn.acquireUninterruptibly();
            it.count++;
            // On a busy machine, this thread could otherwise end before the step has to wait.
            while (requireNonNull(stepping.get()).getState() != Thread.State.WAITING) {
              Thread.onSpinWait();
            }
            end.release();
          });
          once(
              sim,
              () -> {
                stepping.set(Thread.currentThread());
                turn.release();
                end.acquireUninterruptibly();
              });
        });
    assertEquals("", printed(fuzz));
    assertTrue(fuzz.replay("Go at a").holds());
  }

  private static CompletableFuture<?> withTimeout() {
    return new CompletableFuture<>().orTimeout(1, TimeUnit.DAYS);
  }

  @Test
  void theTimerOfTheJdkIsReportedAlthoughItsThreadExists() {
    var futures = new ConcurrentLinkedQueue<CompletableFuture<?>>(List.of(withTimeout()));
    var fuzz = simulate((sim, _) -> once(sim, () -> futures.add(withTimeout())));
    assertEquals(Verdict.NOT_DECIDED, fuzz.run().verdict());
    assertFalse(fuzz.replay("Go at a").holds());
    assertEquals(
        "Warning: the code has used the JDK's timer, as CompletableFuture.orTimeout does, so its timeouts were not ordered or checked; schedule them on an executor of its node.",
        doubt("threads", fuzz));
    futures.forEach(it -> it.cancel(/* mayInterruptIfRunning= */ false));
  }

  @Test
  void aTimerOfTheJdkThatALaterStepCancelsIsReported() {
    withTimeout().cancel(/* mayInterruptIfRunning= */ false);
    var fuzz =
        simulate((sim, _) -> {
          var calls = new ArrayDeque<CompletableFuture<?>>();
          once(sim, () -> calls.add(withTimeout()));
          sim.node("b")
              .step("Reply", () -> calls.remove().complete(null))
              .when(() -> !calls.isEmpty());
        });
    assertTrue(fuzz.run().warnings().toString().contains("the JDK's timer"));
  }

  @Test
  void aTimerOfOtherCodeIsNotReported() {
    var other = withTimeout();
    assertEquals("", printed(simulate((sim, it) -> once(sim, () -> it.count++))));
    other.cancel(/* mayInterruptIfRunning= */ false);
  }

  @Test
  void afterAViolationOnlyTheWarningsAboutThreadsRemain() {
    var walks = new AtomicInteger();
    var fuzz =
        simulate((sim, it) -> {
          once(sim, SimulationWarningsTest::startTimerThread);
          var node = sim.node("b");
          node.step("Break", () -> it.count--);
          node.step("Never", () -> {}).when(() -> false);
          int walk = walks.incrementAndGet();
          sim.outline(() -> "walk " + walk);
        });
    var ofSchedules = printedBy(() -> sample(fuzz, Schedule::violated));
    for (var warnings : List.of(String.join("\n", fuzz.run().warnings()), ofSchedules)) {
      assertEquals(1, warnings.lines().count(), warnings);
      assertTrue(warnings.contains("has created a thread"), warnings);
    }
  }

  @Test
  void aCalmPhaseThatReachesItsLimitAfterAnUndeclaredWaitIsReported() {
    var fuzz =
        simulate(
                (sim, it) -> {
                  var clock = sim.clock();
                  long expiry = clock.millis() + 600_000;
                  var node = sim.node("a");
                  beat(node);
                  node.step("Serve", () -> it.count++).when(() -> clock.millis() < expiry).fair();
                })
            .afterCalm("Served", it -> it.count > 0)
            .calmSteps(20)
            .skip("calm")
            .events(50_000);
    var expected = "a calm phase reached its limit after a wait";
    assertTrue(printedBy(fuzz::requireHolds).contains(expected));
    var sampler = fuzz.sampler();
    var run = new JqwikSummary();
    new Random(1).longs(2_000).forEach(seed -> run.draw(sampler, seed, STEPS).requireHolds());
    assertTrue(printedBy(run::close).contains(expected));
  }

  @Test
  void theThreadsOfTheFuzzerItselfAreNotReported() {
    var fuzz =
        simulate((sim, it) -> {
          var node = sim.node("b");
          once(sim, () -> node.execute(() -> {}));
        });
    assertEquals("", printed(fuzz.threads(2).events(20_000).time(Duration.ofMinutes(1))));
  }

  @Test
  void aClockOrANodeThatOutlivesItsWalkIsRefused() {
    var clock = new AtomicReference<Clock>();
    var reading =
        simulate((sim, it) -> {
          var first = clock.updateAndGet(kept -> kept == null ? sim.clock() : kept);
          once(sim, () -> it.count = first.instant().compareTo(Instant.EPOCH));
        });
    assertRefused("a clock or a node of an earlier walk", reading);
    var node = new AtomicReference<SimulatedNode>();
    var scheduling =
        simulate((sim, it) -> {
          var first = node.updateAndGet(kept -> kept == null ? sim.node("b") : kept);
          once(sim, () -> first.execute(() -> it.count++));
        });
    assertRefused("a clock or a node of an earlier walk", scheduling);
  }

  @Test
  void aDeclarationThatTheSetupReplacesIsRefusedButNotOneThatAStepReplaces() {
    var fuzz =
        simulate((sim, it) -> {
          var node = sim.node("b");
          var network = sim.<String>orderedNetwork();
          network.listen(node, (from, message) -> {});
          once(sim, () -> network.listen(node, (from, message) -> it.count++));
        });
    assertEquals("", printed(fuzz));
    assertRefused(
        "a second call of crashes() replaces the first",
        simulate((sim, it) -> {
          var node = sim.node("b");
          node.crashes(sim.budget("power losses", 1), () -> {}, () -> it.count--);
          node.crashes(sim.budget("shutdowns", 1), () -> {}, () -> {});
        }));
  }

  @Test
  void aHistoryThatIsStillEmptyAtTheStartOfAWalkGivesNoWarning() {
    var fuzz =
        simulate((sim, it) ->
                once(
                    sim,
                    () -> {
                      it.history.invoke("c", new Register.Read<>());
                      it.history.complete("c", 0);
                    }))
            .always(
                "Linearizable",
                it -> {
                  it.history.requireLinearizable(new Register<>(0));
                  return true;
                });
    assertEquals("", printed(fuzz));
  }

  @Test
  void aShortWalkMayEnterItsCalmPhaseBeforeItsOptionalStepsAreSpent() {
    for (int seed = 0; seed < 10; seed++) {
      var fuzz =
          simulate((sim, it) ->
                  sim.node("a").step("Put", () -> it.count++).costs(sim.budget("puts", 2)))
              .afterCalm("Flushed", it -> it.count % 2 == 0);
      assertFalse(fuzz.seed(seed).events(2_000).run().holds());
    }
  }

  @Test
  void aGoalThatNoCalmPhaseHasTestedIsReported() {
    BiConsumer<Simulator, State> endless = (sim, it) -> sim.node("a").step("Go", () -> it.count++);
    assertTrue(
        printed(simulate(endless).afterCalm("Easy", it -> true))
            .contains("was true whenever a calm phase began"));
    var tooShort = simulate(endless).afterCalm("Never", it -> false).time(Duration.ofNanos(1));
    assertTrue(tooShort.run().toString().contains("Not decided: no walk reached its calm phase"));
  }

  @Test
  void seedsAndWaitsDoNotCountAsStepsOfTheCode() {
    var fuzz =
        simulate((sim, it) -> it.count = sim.random().nextInt(2) + (int) sim.clock().millis());
    assertTrue(doubt("no-step", fuzz).contains("Warning: no walk took a step of the code"));
  }

  @Test
  void aTimerOrAStepThatNeverRanIsNamedUnlessItsBudgetIsZero() {
    var fuzz =
        simulate((sim, it) -> {
          var node = sim.node("a");
          sim.waits(Duration.ZERO);
          beat(node);
          node.schedule("Compact", Duration.ofHours(1), () -> {});
          node.step("Write", () -> {}).when(() -> false);
          node.step("Wipe", () -> {}).costs(sim.budget("wipes", 0));
        });
    assertEquals("Never happened: Compact, Write.", printed(fuzz));
  }

  private static void beat(SimulatedNode node) {
    node.schedule("Heartbeat", Duration.ofSeconds(1), () -> beat(node));
  }

  @Test
  void walksThatAPeriodicTimerKeepsGoingAreCountedWithoutAWarning() {
    assertEquals(
        "Cut off after 20 steps: 10 of 10 walks; for longer ones, raise Fuzz.steps.",
        printedBy(simulate((sim, it) -> beat(sim.node("a")))::requireHolds));
  }

  private static ScheduledExecutorService pool(Simulator sim) {
    return sim.node("pool").newExecutor(sim.budget("delays", 2));
  }

  @Test
  void beingBusyIsNoStepOfTheCode() {
    assertTrue(
        doubt("no-step", simulate((sim, it) -> pool(sim)))
            .contains("no walk took a step of the code"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theExceptionOfACallableGivesAWarningUnlessItIsRead(boolean reads) {
    var fuzz =
        simulate((sim, it) -> {
          var result = pool(sim).submit(() -> Integer.parseInt("one"));
          sim.node("a")
              .step("Look", () -> it.count = reads ? result.exceptionNow().toString().length() : 0)
              .when(result::isDone);
        });
    var printed = reads ? printed(fuzz) : doubt("unread-exceptions", fuzz);
    assertEquals(!reads, printed.contains("a task threw NumberFormatException at "), printed);
  }

  sealed interface Message {}

  private record Append(List<Integer> entries, State sender) implements Message {}

  record Ack() implements Message {}

  private static Fuzz<?, ?> appending(boolean copies) {
    return simulate((sim, it) -> {
      var node = sim.node("a");
      var log = new ArrayList<Integer>();
      SimulatedNetwork<Message> network = sim.orderedNetwork();
      network.listen(node, (from, message) -> {});
      node.step(
          "Write",
          () -> {
            log.add(it.count++);
            network.send(node, node, new Append(copies ? new ArrayList<>(log) : log, it));
          });
    });
  }

  @Test
  void aListThatChangesInFlightIsRefusedButAReferenceToTheSenderIsNot() {
    assertRefused("changed in flight", appending(/* copies= */ false));
    assertEquals("Never happened: Deliver Ack.", printed(appending(/* copies= */ true)));
  }

  private static Fuzz<?, ?> draining(int duplicates) {
    return simulate((sim, it) -> {
      var node = sim.node("a");
      SimulatedNetwork<ByteBuffer> network = sim.orderedNetwork();
      network.allow(Fault.DUPLICATION, sim.budget("duplicates", duplicates));
      network.listen(node, (from, bytes) -> bytes.position(bytes.limit()));
      network.send(node, node, ByteBuffer.allocate(1));
    });
  }

  @Test
  void drainingABufferIsRefusedOnlyIfItHasADuplicate() {
    assertRefused("changed in flight", draining(/* duplicates= */ 1));
    assertTrue(draining(/* duplicates= */ 0).run().holds());
  }

  @Test
  void reusingALargeBufferIsRefused() {
    var fuzz =
        simulate((sim, it) -> {
          var node = sim.node("a");
          var buffer = ByteBuffer.allocate(4096);
          SimulatedNetwork<ByteBuffer> network = sim.orderedNetwork();
          network.listen(node, (from, bytes) -> {});
          node.step("Write", () -> network.send(node, node, buffer.putInt(0, it.count++)));
        });
    assertRefused("changed in flight", fuzz);
  }

  /// Refers to its parent twice, so that a naive traversal takes exponential time.
  private record Block(Object parent, Object certified) {}

  static Stream<Named<Object>> largeMessages() {
    Object chain = "genesis";
    for (int height = 0; height < 100; height++) {
      chain = new Block(chain, chain);
    }
    return Stream.of(
        Named.of("a chain", chain),
        Named.of("a list", Collections.nCopies(Integer.MAX_VALUE, 0)),
        Named.of("an array", new byte[20_000_000]),
        Named.of("a buffer", ByteBuffer.allocate(20_000_000)));
  }

  @ParameterizedTest
  @MethodSource("largeMessages")
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void onlyTheFirstPartsOfALargeMessageAreCompared(Object message) {
    var fuzz =
        simulate((sim, it) -> {
          var node = sim.node("a");
          var network = sim.orderedNetwork().kinds(sent -> "Large").texts(sent -> "Large");
          network.listen(node, (from, received) -> network.send(node, node, received));
          network.send(node, node, message);
        });
    assertTrue(fuzz.run().holds());
  }

  @Test
  void stepsThatDifferOnlyAfterAnUnderscoreAreToldApart() {
    var fuzz =
        simulate((sim, it) -> {
          var node = sim.node("a");
          node.step("client_read_1", () -> it.count++).when(() -> it.count == 0);
          node.step("client_read_2", () -> {}).when(() -> false);
          node.step("client_write", () -> {}).when(() -> false);
        });
    assertEquals("Never happened: client_write.", printed(fuzz));
  }

  @Test
  void aFaultThatNeverStruckAndABudgetThatLimitsNothingAreNamed() {
    var fuzz =
        simulate((sim, it) -> {
          sim.orderedNetwork().allow(Fault.LOSS, sim.budget("losses", 1));
          var _ = sim.budget("resets", 1);
          sim.node("a").crashes(sim.budget("crashes", 1), () -> {}, () -> {});
        });
    assertEquals("Never happened: Lose, a use of the budget resets.", printed(fuzz));
  }

  @Test
  void aDiagramShowsAChangeOfAnotherNodeUnderTheStepThatMadeIt() {
    record Shown(int view) {}
    var diagram =
        simulate(
                (sim, it) -> {
                  sim.node("b").show(() -> new Shown(it.count));
                  once(sim, () -> it.count++);
                })
            .replay("Go at a")
            .toString();
    assertTrue(
        diagram.matches("(?s).*Go at a.*at b, view: 0 → 1.*b: Shown\\(view=1\\).*"), diagram);
  }
}
