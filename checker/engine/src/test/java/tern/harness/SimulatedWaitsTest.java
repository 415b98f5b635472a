package tern.harness;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tern.engine.simulator.DelayPolicy;

/// Tests correct code that waits for a task which the simulator delays.
@SuppressWarnings("FutureReturnValueIgnored") // some tasks are observed by their effects
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class SimulatedWaitsTest {
  private static final String IN_ORDER = "later walks left out StayBusy";

  private static final class Server {
    final Simulator sim;
    final SimulatedNode node;
    final ScheduledExecutorService pool;
    final List<Object> answers = new ArrayList<>();
    CompletableFuture<Boolean> loading = CompletableFuture.completedFuture(true);

    Server(Simulator sim) {
      this.sim = sim;
      node = sim.node("a");
      pool = node.newExecutor(sim.budget("delays", 2));
    }

    void load() {
      loading = CompletableFuture.supplyAsync(() -> true, pool);
    }

    void onRequest(Callable<?> handler) {
      node.step("Request", () -> answer(handler)).costs(sim.budget("requests", 3));
    }

    void answer(Callable<?> handler) {
      try {
        answers.add(handler.call());
      } catch (RuntimeException e) {
        throw e;
      } catch (Exception e) {
        answers.add(false);
      }
    }
  }

  private static Fuzz<Server, SimulatedStep> server(Consumer<Server> start) {
    return Fuzz.simulate(
            sim -> {
              var server = new Server(sim);
              start.accept(server);
              return server;
            })
        .always("Right", it -> !it.answers.contains(false))
        .sometimes("Answered", it -> !it.answers.isEmpty())
        .seed(1)
        .events(2_000);
  }

  /// Requires that nothing is violated, and returns the doubts.
  private static List<String> warnings(Consumer<Server> start) {
    var result = server(start).run();
    assertEquals(List.of(), result.unreached());
    assertEquals(
        result.warnings().isEmpty() ? Verdict.PASSED : Verdict.NOT_DECIDED,
        result.verdict(),
        result::toString);
    return result.warnings();
  }

  private static void assertWarns(String part, Consumer<Server> start) {
    var warnings = warnings(start);
    assertTrue(warnings.toString().contains(part), warnings::toString);
  }

  private static void joins(Server server) {
    server.load();
    server.onRequest(() -> server.loading.join());
  }

  @Test
  void getRunsTheDelayedTasksUpToItsOwn() {
    Consumer<Server> start =
        it -> {
          it.pool.execute(() -> it.answers.add("before"));
          it.onRequest(it.pool.submit(() -> "own")::get);
          it.pool.execute(() -> it.answers.add("after"));
        };
    assertEquals(List.of(), warnings(start));
    assertEquals(
        List.of("before", "own"),
        server(start).replay("StayBusy at a", "Request at a").states().getLast().answers);
  }

  @Test
  void aGetWhoseTimeoutCannotExpireIsNotDecided() {
    assertWarns(
        "the timeout of get never expired",
        it -> {
          var loading = it.pool.submit(() -> true);
          it.onRequest(() -> loading.get(50, MILLISECONDS));
        });
  }

  @Test
  void closeHasNoTimeoutToWarnOf() {
    assertEquals(
        List.of(),
        warnings(it -> {
          it.pool.execute(() -> it.answers.add("loaded"));
          it.node.step("Stop", it.pool::close);
        }));
  }

  /// Returns a server whose answer is stale if the task of its last `Load` is still delayed. The
  /// first loads also wait for something that is no task.
  private static Fuzz<Server, SimulatedStep> slowLoads(int count, boolean loadsFirst) {
    var slowCalls = new AtomicInteger(count);
    return server(it -> {
      Callable<Boolean> wait =
          () -> slowCalls.getAndDecrement() <= 0 || !new CountDownLatch(1).await(100, MILLISECONDS);
      it.node.step(
          "Load",
          () -> {
            if (loadsFirst) {
              it.load();
            }
            it.answer(wait);
            it.load();
          });
      it.onRequest(() -> it.loading.isDone());
    });
  }

  @Test
  @Tag("exhaustive")
  void aWaitWhileNoTaskIsDelayedSwitchesNoDelayOff() {
    var result = slowLoads(8, /* loadsFirst= */ false).run();
    assertEquals(Set.of("Right"), result.violations().keySet());
    assertFalse(result.toString().contains("later walks"), result::toString);
    var replay =
        slowLoads(8, /* loadsFirst= */ false).replay("Busy at a", "Load at a", "Request at a");
    assertEquals(List.of("Right"), replay.violated());
  }

  @Test
  @Tag("exhaustive")
  void aBugBehindAWaitWhileATaskIsDelayedDoesNotPass() {
    assertFalse(slowLoads(8, /* loadsFirst= */ true).run().holds());
  }

  @Test
  void aWaitThatTurnsOutToBeUnrelatedLosesItsLimitOnlyThreeTimes() {
    var policy = new DelayPolicy();
    policy.limit("join", DelayPolicy.Level.IN_ORDER, "it joined", "do not");
    for (int i = 0; i < 3; i++) {
      policy.noteUnrelated("write");
      policy.limit("write", DelayPolicy.Level.NONE, "it wrote", "do not");
      policy.noteUnrelated("write");
      assertEquals(DelayPolicy.Level.IN_ORDER, policy.allowed());
      assertEquals(1, policy.warnings().size());
    }
    policy.limit("write", DelayPolicy.Level.NONE, "it wrote for seconds", "do not");
    assertFalse(policy.isUnrelated("write"));
    policy.noteUnrelated("write");
    assertEquals(DelayPolicy.Level.NONE, policy.allowed());
  }

  @Test
  void getRunsATimerThatAnotherExecutorHasOvertaken() {
    assertEquals(
        List.of(),
        warnings(it -> {
          var first = it.pool.schedule(() -> true, 1, SECONDS);
          it.node
              .newExecutor(it.sim.budget("unused", 0))
              .schedule(() -> it.answer(first::get), 2, SECONDS);
        }));
  }

  @Test
  void awaitingTerminationRunsTheFactorysTaskWhichKeepsItsStep() {
    Consumer<Server> start =
        it -> {
          it.pool.execute(() -> it.answers.add("loaded"));
          it.pool.shutdown();
          it.onRequest(() -> it.pool.awaitTermination(1, SECONDS));
        };
    assertWarns("the timeout of awaitTermination never expired", start);
    var stored =
        server(start).replay("StayBusy at a", "Request at a", "Timeout(a, SimulatedWaitsTest)");
    assertEquals(List.of("loaded", true), stored.states().getLast().answers);
  }

  @Test
  void aTaskThatRunsOnlyDuringTheShutdownIsFound() {
    var fuzz =
        server(it -> {
          it.pool.execute(() -> it.answers.add(!it.pool.isShutdown()));
          it.node.step("Stop", it.pool::close);
        });
    assertEquals("Right", fuzz.run().violations().firstKey());
  }

  @Test
  void aTaskThatThrowsDuringAWaitInCloseIsAViolation() {
    var fuzz =
        Fuzz.<AutoCloseable>simulate(sim -> {
          var server = new Server(sim);
          server.pool.execute(() -> assertTrue(server.answers.isEmpty()));
          var last = server.pool.submit(() -> true);
          return () -> {
            server.answers.add("closed");
            server.answers.add(last.get());
          };
        });
    assertFalse(fuzz.replay("StayBusy at a").holds());
  }

  @Test
  void awaitingATaskThatACrashHasDiscardedIsNotDecided() {
    assertWarns(
        IN_ORDER,
        it -> {
          it.onRequest(it.pool.submit(() -> true)::get);
          it.node.crashes(it.sim.budget("crashes", 1), () -> {}, () -> {});
        });
  }

  @Test
  void aTaskThatThrowsDuringAWaitIsAViolation() {
    var fuzz =
        server(it -> {
          it.pool.execute(() -> assertTrue(it.answers.isEmpty()));
          var last = it.pool.submit(() -> true);
          it.onRequest(() -> it.answers.add("early") && last.get());
        });
    assertEquals(
        List.of("throws AssertionFailedError"),
        fuzz.replay("StayBusy at a", "Request at a").violated());
  }

  @Test
  void aPropertyThatWaitsForADelayedTaskIsNotDecided() {
    var fuzz =
        server(it -> it.answers.add(it.pool.submit(() -> true)))
            .always(
                "Loaded",
                it ->
                    assertDoesNotThrow(() -> ((Future<?>) it.answers.getFirst()).get())
                        .equals(true));
    assertTrue(fuzz.run().warnings().toString().contains("a property has waited"));
  }

  @Test
  void aRequestThatDoesNotWaitStillOvertakesTheFactorysTask() {
    assertFalse(server(it -> it.onRequest(it.pool.submit(() -> 1)::isDone)).run().holds());
  }

  @Test
  void aJoinOfTheFactorysTaskIsNotDecided() {
    assertWarns(IN_ORDER, SimulatedWaitsTest::joins);
  }

  @Test
  @Tag("exhaustive")
  void aLatchAndAFutureWithATimeoutPassToo() {
    assertWarns(
        IN_ORDER,
        it -> {
          var ready = new CountDownLatch(1);
          it.pool.execute(ready::countDown);
          it.onRequest(() -> ready.await(60, SECONDS));
        });
    assertWarns(
        IN_ORDER,
        it -> {
          it.load();
          it.onRequest(() -> it.loading.get(60, SECONDS));
        });
  }

  @Test
  @Tag("exhaustive")
  void aJoinOfALaterTaskEndsAllDelays() {
    assertWarns(
        "later walks delayed no task",
        it -> {
          joins(it);
          it.node.step("Load", it::load);
        });
  }

  @Test
  @Tag("exhaustive")
  void aJoinReturnsEvenIfACrashHasDiscardedItsTask() {
    var fuzz =
        server(it -> {
          joins(it);
          it.node.crashes(it.sim.budget("crashes", 1), () -> {}, () -> {});
        });
    assertEquals(
        4, fuzz.replay("StayBusy at a", "Crash(a)", "Restart(a)", "Request at a").events().size());
  }

  @Test
  @Tag("exhaustive")
  void aReplayEndsWithoutAVerdictAtAStepThatBlocks() {
    var fuzz = server(SimulatedWaitsTest::joins);
    var replay = fuzz.replay("StayBusy at a", "Request at a", "Request at a");
    assertEquals(2, replay.events().size());
    var error = assertThrows(IllegalStateException.class, replay::holds);
    assertTrue(String.valueOf(error.getMessage()).contains("step 2 of 3"), error::toString);
    assertThrows(IllegalStateException.class, replay::violated);
    assertThrows(IllegalStateException.class, replay::requireHolds);
    assertTrue(fuzz.fuzzed.system.lastingWarnings().toString().contains(IN_ORDER));
  }

  @Test
  @Tag("exhaustive")
  void aRaceUnderBusyIsFoundAlthoughAnotherStepJoins() {
    var fuzz =
        server(it -> {
          var start = CompletableFuture.supplyAsync(() -> true, it.pool);
          it.node.step("Load", it::load);
          it.onRequest(() -> start.join() && it.loading.isDone());
        });
    var result = fuzz.run();
    assertFalse(result.holds() || result.toString().contains("deterministic"), result::toString);
  }

  @Test
  @Tag("exhaustive")
  void aSamplerReturnsNoAbandonedWalk() {
    var sampler = server(SimulatedWaitsTest::joins).sampler();
    for (int seed = 0; seed < 50; seed++) {
      assertEquals(3, sampler.draw(seed, 100).states().getLast().answers.size());
    }
  }

  @Test
  void aTaskOfTheFactoryMayCallListen() {
    assertWarns(
        IN_ORDER,
        it -> {
          SimulatedNetwork<String> network = it.sim.orderedNetwork();
          it.pool.execute(() -> network.listen(it.node, (from, text) -> it.answers.add(text)));
          network.send(it.node, it.node, "Hello");
        });
  }

  @Test
  void mostWalksLeaveASharedBudgetToOtherStepsThanStayBusy() {
    var sampler =
        Fuzz.simulate(
                sim -> {
                  var faults = sim.budget("faults", 2);
                  for (var name : List.of("a", "b", "c")) {
                    var node = sim.node(name);
                    var _ = node.newExecutor(faults);
                    node.crashes(faults, () -> {}, () -> {});
                  }
                  return sim;
                })
            .sampler();
    long busy =
        IntStream.range(0, 400)
            .filter(it -> sampler.draw(it, 100).steps().toString().contains("StayBusy"))
            .count();
    assertTrue(busy > 40 && busy < 160, busy + " of 400");
  }
}
