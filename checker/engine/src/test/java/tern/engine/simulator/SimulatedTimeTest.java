package tern.engine.simulator;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.harness.Fuzz;
import tern.harness.Schedule;
import tern.harness.Simulator;

/// Tests what traces and warnings say about simulated time.
@SuppressWarnings("FutureReturnValueIgnored") // the tasks are observed by their effects
final class SimulatedTimeTest {
  private static List<String> clockLines(Schedule<?, ?> schedule) {
    var lines = schedule.toString().lines().filter(it -> it.contains("clock:"));
    return lines.map(it -> it.substring(it.indexOf('•'))).toList();
  }

  @Test
  void aTraceShowsHowLateAMessageHasToBe() {
    var result =
        Fuzz.simulate(
                sim -> {
                  var applied = new AtomicInteger();
                  var seen = new HashSet<Integer>();
                  var client = sim.node("client");
                  var server = sim.node("server");
                  var network = sim.<Integer>orderedNetwork();
                  client
                      .step("Send", () -> network.send(client, server, 1))
                      .costs(sim.budget("sends", 2));
                  network.listen(
                      server,
                      (from, id) -> {
                        if (seen.add(id)) {
                          applied.incrementAndGet();
                          server.schedule("forget", Duration.ofMillis(4_300), seen::clear);
                        }
                      });
                  return applied;
                })
            .always("Once", it -> it.get() <= 1)
            .seed(1)
            .untilFirst()
            .run();
    var schedule = result.violations().firstEntry().getValue();
    assertTrue(schedule.steps().contains("Timeout(server, forget)"), schedule::toString);
    assertEquals(List.of("• clock: 0 → 4,300 ms"), clockLines(schedule));
  }

  @Test
  void onlyTheStepsThatMoveTheClockSaySo() {
    var fuzz =
        Fuzz.simulate(sim -> {
          var node = sim.node("a");
          node.schedule("Early", Duration.ofNanos(1_500), () -> {});
          node.schedule("Overdue", Duration.ofSeconds(1), () -> {});
          node.schedule("Fail", Duration.ofDays(20), () -> List.of().getFirst());
          return sim;
        });
    assertEquals(
        List.of(
            "• clock: 0 → 0.0015 ms",
            "• clock: 0.0015 → 2,000.0015 ms (+2,000 ms)",
            "• clock: 2,000.0015 → 1,728,000,000 ms (+1,727,997,999.9985 ms)"),
        clockLines(
            fuzz.replay(
                "Timeout(a, Early)", "Wait(2000 ms)", "Timeout(a, Overdue)", "Timeout(a, Fail)")));
  }

  /// A primary that sends each write to its backup 10 ms later. Its pool also has a heartbeat.
  private static final class Primary {
    int written;
    int stored;
    boolean hasBeenCalm;

    Primary(Simulator sim) {
      var node = sim.node("primary");
      var backup = sim.node("backup");
      var network = sim.<Integer>unorderedNetwork();
      var pool = node.newExecutor(sim.budget("busy", 2));
      pool.scheduleAtFixedRate(() -> {}, 100, 100, MILLISECONDS);
      node.step(
          "Write",
          () -> {
            int version = ++written;
            pool.schedule(() -> network.send(node, backup, version), 10, MILLISECONDS);
          });
      network.listen(backup, (from, version) -> stored = Math.max(stored, version));
    }
  }

  private static String warnings(Consumer<Simulator> setUp, AtomicInteger calmPhases) {
    return Fuzz.simulate(
            sim -> {
              setUp.accept(sim);
              return new Primary(sim);
            })
        .afterCalm(
            "InSync",
            it -> {
              calmPhases.addAndGet(it.hasBeenCalm ? 0 : 1);
              it.hasBeenCalm = true;
              return it.stored == it.written;
            })
        .seed(1)
        .skip("calm")
        .requireHolds()
        .warnings()
        .toString();
  }

  @Test
  @Tag("exhaustive")
  void theAdviceOnMissedRunsGivesMoreCalmPhases() {
    var before = new AtomicInteger();
    var advice = warnings(sim -> {}, before);
    assertTrue(advice.contains("missed runs") && advice.contains("Simulator.waits"), advice);
    assertFalse(advice.contains("calmSteps"), advice);
    var after = new AtomicInteger();
    assertEquals("[]", warnings(sim -> sim.waits(Duration.ofSeconds(10)), after));
    assertTrue(after.get() > 2 * before.get(), after + " against " + before);
  }

  @Test
  void runsThatALongTimerHasMadeLateGetOtherAdvice() {
    var advice =
        warnings(
            sim -> {
              sim.waits(Duration.ZERO);
              sim.node("cleaner").schedule("Daily", Duration.ofDays(1), () -> {});
            },
            new AtomicInteger());
    assertTrue(advice.contains("shorten the longest timer"), advice);
  }
}
