package tern.harness;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.harness.Transcripts.assertTranscript;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.engine.Strategy;
import tern.engine.report.Pipe;

class SimulatorTest {
  private final AtomicInteger open = new AtomicInteger();

  private record Note(int number) {}

  /// Two nodes, of which `b` logs the numbers that it receives.
  private final class Pair implements AutoCloseable {
    final Simulator sim;
    final SimulatedNetwork<Note> network;
    final SimulatedNode a;
    final SimulatedNode b;
    final List<Integer> log = new ArrayList<>();
    Consumer<Note> atB = note -> log.add(note.number);

    Pair(Simulator sim, boolean ordered) {
      this.sim = sim;
      network = ordered ? sim.orderedNetwork() : sim.unorderedNetwork();
      a = sim.node("a");
      b = sim.node("b");
      network.listen(b, (from, note) -> atB.accept(note));
      b.show(() -> List.copyOf(log));
      open.incrementAndGet();
    }

    void send(int number) {
      network.send(a, b, new Note(number));
    }

    void sendEverySecond() {
      send(1);
      a.schedule("Retry", ofSeconds(1), this::sendEverySecond);
    }

    Pair allow(Fault fault, int times) {
      network.allow(fault, sim.budget("faults", times));
      return this;
    }

    @Override
    public void close() {
      open.decrementAndGet();
    }
  }

  private Fuzz<Pair, SimulatedStep> pair(Consumer<Pair> setUp) {
    return pair(true, setUp);
  }

  private Fuzz<Pair, SimulatedStep> pair(boolean ordered, Consumer<Pair> setUp) {
    return Fuzz.simulate(
            sim -> {
              var pair = new Pair(sim, ordered);
              setUp.accept(pair);
              return pair;
            })
        .seed(1)
        .steps(20)
        .events(2_000);
  }

  /// Returns every log that is seen while no message is in flight.
  private Set<String> logs(boolean ordered, Consumer<Pair> setUp) {
    var logs = new TreeSet<String>();
    pair(ordered, setUp.andThen(it -> List.of(1, 2).forEach(it::send)))
        .always(
            "Seen",
            it -> {
              if (it.network.inFlight().isEmpty()) {
                logs.add(it.log.toString().replaceAll("\\D", ""));
              }
              return true;
            })
        .requireHolds();
    return logs;
  }

  private static List<String> steps(Fuzz<Pair, SimulatedStep> fuzz, String violation) {
    var result = fuzz.run();
    return Objects.requireNonNull(result.violations().get(violation), result::toString).steps();
  }

  private static void assertSays(Object result, String part) {
    assertTrue(result.toString().contains(part), result.toString());
  }

  @Test
  void theNetworkHasExactlyTheFaultsThatItsBudgetsAllow() {
    assertEquals(Set.of("12"), logs(true, it -> it.allow(Fault.LOSS, 0)));
    assertEquals(Set.of("12", "21"), logs(false, it -> {}));
    assertEquals(Set.of("12", "1", "2"), logs(true, it -> it.allow(Fault.LOSS, 1)));
    assertEquals(Set.of("12", "112", "122"), logs(true, it -> it.allow(Fault.DUPLICATION, 1)));
    assertEquals(Set.of("12", "21"), logs(true, it -> it.allow(Fault.REORDER, 1)));
    assertEquals(Set.of("12", "1", ""), logs(true, it -> it.allow(Fault.RESET, 1)));
  }

  @Test
  void timersFireInOrderAndMoveTheClockOnlyForward() {
    var fuzz =
        pair(it -> {
          long start = it.sim.clock().millis();
          Runnable log = () -> it.log.add((int) (it.sim.clock().millis() - start) / 1_000);
          it.a.schedule("Late", ofSeconds(5), log);
          it.a.schedule("Early", ofSeconds(2), log);
          it.a.schedule("Cancelled", ofSeconds(1), log).cancel();
          it.b.schedule("Other", ofSeconds(3), log);
        });
    var schedule = fuzz.replay("Timeout(b, Other)", "Timeout(a, Early)", "Timeout(a, Late)");
    assertEquals(List.of(3, 3, 5), schedule.states().getFirst().log);
    assertEquals(new SimulatedStep.Timeout("b", "Other"), schedule.events().getFirst());
    assertThrows(IllegalArgumentException.class, () -> fuzz.replay("Timeout(a, Late)"));
  }

  /// Node `a` sends the end of its lease of ten seconds, and `b` logs a message that comes later.
  private static void lease(Pair pair) {
    var clock = pair.sim.clock();
    long start = clock.millis();
    pair.a
        .step("Write", () -> pair.send((int) ((clock.millis() - start) / 1_000) + 10))
        .costs(pair.sim.budget("writes", 3));
    pair.atB =
        end -> {
          if ((clock.millis() - start) / 1_000 > end.number) {
            pair.log.add(end.number);
          }
        };
  }

  private Fuzz<Pair, SimulatedStep> leases(Consumer<Pair> setUp) {
    return pair(setUp.andThen(SimulatorTest::lease)).always("InTime", it -> it.log.isEmpty());
  }

  @Test
  void aMessageCanOutlastALeaseWithoutAnyTimer() {
    for (var strategy : Strategy.values()) {
      var steps = steps(leases(it -> {}).strategy(strategy).untilFirst(), "InTime");
      assertLinesMatch(
          List.of("Write at a", "Wait\\(\\d+ ms\\)", "Deliver(a, b, Note)"),
          steps,
          strategy.name());
    }
    var sampler = leases(it -> {}).sampler();
    assertTrue(LongStream.range(0, 1_000).anyMatch(seed -> !sampler.draw(seed, 10).holds()));
  }

  @Test
  void aWaitIsReplayedAndDrawn() {
    var fuzz = leases(it -> {});
    assertTrue(fuzz.replay("Write at a", "Wait(10000 ms)", "Deliver(a, b, Note)").holds());
    var late = fuzz.replay("Write at a", "Wait(11000 ms)", "Deliver(a, b, Note)");
    assertEquals(List.of("InTime"), late.violated());
    assertEquals(new SimulatedStep.Wait(ofSeconds(11)), late.events().get(1));
    assertSays(late, "the time passes at all nodes");
  }

  @Test
  void waitsCanBeLimitedOrTurnedOff() {
    leases(it -> it.sim.waits(Duration.ZERO)).requireHolds();
    var brief = leases(it -> it.sim.waits(ofSeconds(1)));
    assertTrue(brief.replay("Wait(1000 ms)").holds());
    assertThrows(IllegalArgumentException.class, () -> brief.replay("Wait(1001 ms)"));
    refused("the longest wait is PT-1S", it -> it.sim.waits(ofSeconds(-1)));
  }

  @Test
  void timePassesEvenIfNoStepIsEnabled() {
    var fuzz =
        pair(it -> {
          var end = it.sim.clock().instant().plusSeconds(10);
          it.b.step("Seize", () -> it.log.add(1)).when(() -> it.sim.clock().instant().isAfter(end));
        });
    var steps = steps(fuzz.always("Empty", it -> it.log.isEmpty()).untilFirst(), "Empty");
    assertEquals("Seize at b", steps.getLast());
  }

  /// Node `b` waits for twice the time that the first message took, and then logs it.
  private static void adapt(Pair pair) {
    var start = pair.sim.clock().instant();
    pair.send(1);
    pair.atB =
        note -> {
          var delay = Duration.between(start, pair.sim.clock().instant()).multipliedBy(2);
          pair.b.schedule("Log", delay, () -> pair.log.add(1));
        };
  }

  @Test
  void aSlowRecoveryFromAWaitIsAViolationOnlyIfWaitsAreDeclared() {
    Function<Consumer<Pair>, Fuzz<Pair, SimulatedStep>> logs =
        setUp -> pair(setUp).afterCalm("Logs", it -> !it.log.isEmpty()).calmTime(ofSeconds(1));
    Consumer<Pair> adapts = SimulatorTest::adapt;
    assertEquals(Verdict.NOT_DECIDED, logs.apply(adapts).run().verdict());
    assertSays(logs.apply(adapts).replay("Wait(900 ms)", "Calm"), "no violation after a wait");
    var declared = logs.apply(adapts.andThen(it -> it.sim.waits(ofSeconds(1))));
    assertFalse(declared.replay("Wait(900 ms)", "Calm").holds());
    assertFalse(logs.apply(SimulatorTest::lease).replay("Wait(900 ms)", "Calm").holds());
  }

  @Test
  void aHashSetOfNodesOrTimersHasTheSameOrderInEveryWalk() {
    var orders = new HashSet<List<Integer>>();
    pair(
            it -> {
              var alarm = it.a.schedule("Tick", ofSeconds(1), () -> {});
              var parts = List.of(it.a, it.b, alarm, it.sim.budget("faults", 1));
              orders.add(new HashSet<>(parts).stream().map(parts::indexOf).toList());
            })
        .events(50)
        .run();
    assertEquals(1, orders.size());
  }

  @Test
  void delaysCanReverseThreeMessages() {
    var delay = "Delay(a, b, Note)";
    var deliver = "Deliver(a, b, Note)";
    var schedule =
        pair(it -> List.of(1, 2, 3).forEach(it.allow(Fault.REORDER, 3)::send))
            .replay(delay, delay, deliver, delay, deliver, deliver);
    assertEquals(List.of(3, 2, 1), schedule.states().getFirst().log);
  }

  @Test
  void aCrashCancelsTimersAndStepsAndTheCalmPhaseRestartsTheNode() {
    var fuzz =
        pair(
                it -> {
                  List.of(1, 2).forEach(it::send);
                  it.b.schedule("Tick", ofSeconds(1), () -> it.log.add(7));
                  it.b.step("Work", () -> {});
                  it.b.crashes(it.sim.budget("crashes", 1), it.log::clear, () -> it.log.add(0));
                })
            .afterCalm("Never", it -> false);
    var schedule = fuzz.replay("Crash(b)", "Deliver(a, b, Note)", "Calm");
    assertEquals(List.of(0, 2), schedule.states().getFirst().log);
    assertSays(
        assertThrows(IllegalArgumentException.class, () -> fuzz.replay("Crash(b)", "Work at b")),
        "enabled: [Deliver(a, b, Note), Restart(b)]");
  }

  @Test
  void aLostMessageThatIsNeverRepeatedViolatesLivenessAndIsDrawn() {
    var fuzz =
        pair(
                it -> {
                  it.allow(Fault.LOSS, 1).send(1);
                  it.a.step("Send", () -> it.a.execute(() -> it.send(2)));
                })
            .afterCalm("Arrives", it -> it.log.contains(1));
    assertEquals(List.of("Lose(a, b, Note)", "Calm"), steps(fuzz, "Arrives"));
    assertTranscript("calm-phase", fuzz.replay("Send at a", "Lose(a, b, Note)", "Calm"));
  }

  @Test
  void theCalmPhaseHasNoFaultsAndStarvesNoTimer() {
    pair(
            it -> {
              it.allow(Fault.LOSS, 1_000);
              it.a.schedule("Start", ofSeconds(1), it::sendEverySecond);
              it.b.step("Spin", () -> {}).fair();
              it.b.step("Sabotage", () -> assertFalse(it.sim.isCalm())).fault();
              it.b.step("Request", () -> assertFalse(it.sim.isCalm()));
            })
        .afterCalm("Arrives", it -> it.log.contains(1))
        .requireHolds();
  }

  @Test
  void theCalmPhaseEndsAtItsLimits() {
    var fuzz = pair(Pair::sendEverySecond).afterCalm("Five", it -> it.log.size() >= 5);
    assertTrue(fuzz.calmSteps(9).replay("Calm").holds());
    assertSays(fuzz.calmSteps(8).replay("Calm"), "its limit of steps.\n✗ Five");
    assertTrue(fuzz.calmSteps(9).calmTime(Duration.ofMillis(4_001)).replay("Calm").holds());
    assertSays(fuzz.calmTime(ofSeconds(4)).replay("Calm"), "its limit of time.\n✗ Five");
  }

  @Test
  void theCalmPhaseChecksInvariantsAndGoesOnAfterAGoal() {
    var result =
        pair(Pair::sendEverySecond)
            .steps(1)
            .calmSteps(200)
            .sometimes("Ten", it -> it.log.size() == 10)
            .always("NotThirty", it -> it.log.size() != 30)
            .afterCalm("Never", it -> false)
            .run();
    assertEquals(Set.of("Never", "NotThirty"), result.violations().keySet());
    assertEquals(List.of(), result.unreached());
    assertSays(result, "• violates NotThirty");
  }

  @Test
  void aSimulationWithoutStepsIsCheckedForLivenessAndDeadlock() {
    assertEquals(List.of("Calm"), steps(pair(it -> {}).afterCalm("Never", it -> false), "Never"));
    assertEquals(
        List.of("Deliver(a, b, Note)"),
        steps(pair(it -> it.send(1)).check(Property.noDeadlock()), "NoDeadlock"));
  }

  @Test
  void randomNumbersVaryBetweenWalksAndAreReplayed() {
    var fuzz =
        pair(it -> it.send(it.sim.random().nextInt(200)))
            .events(20_000)
            .always("Lucky", it -> !it.log.contains(13));
    var schedule = fuzz.replay(steps(fuzz, "Lucky"));
    assertTrue(schedule.events().getFirst() instanceof SimulatedStep.Seed);
    assertEquals(new SimulatedStep.Deliver("a", "b", new Note(13)), schedule.events().getLast());
  }

  /// Node `b` expects twelve messages in a fixed order, and starts again after a wrong one.
  private static int[] handshake(Simulator sim) {
    SimulatedNetwork<String> network = sim.orderedNetwork();
    var a = sim.node("a");
    var b = sim.node("b");
    int[] stage = {0};
    for (var word : List.of("x", "y", "z")) {
      a.step(word, () -> network.send(a, b, word)).when(() -> network.inFlight().isEmpty());
    }
    network.listen(a, (from, answer) -> {});
    network.listen(
        b,
        (from, word) -> {
          stage[0] = "xyzzyxzxyyzx".startsWith(word, stage[0]) ? stage[0] + 1 : 0;
          network.send(b, a, "ok" + (char) ('A' + stage[0]));
        });
    return stage;
  }

  @Test
  @Tag("exhaustive")
  void theKindsOfMessageGuideTheFuzzerWithoutAnOutline() {
    var fuzz =
        Fuzz.simulate(SimulatorTest::handshake)
            .sometimes("Done", stage -> stage[0] == 12)
            .seed(1)
            .steps(100)
            .events(60_000);
    assertEquals(List.of(), fuzz.run().unreached());
    assertEquals(List.of("Done"), fuzz.strategy(Strategy.SLOW_NODES).run().unreached());
  }

  @Test
  void everyExecutedStepCountsAsAnEvent() {
    var executed = new AtomicInteger();
    var counted = new ArrayList<Long>();
    pair(
            it -> {
              it.a.step("Work", executed::incrementAndGet).fair();
              it.a.step("Log", () -> it.log.add(executed.incrementAndGet())).fair();
              it.sim.outline(() -> it.log.size() + "");
            })
        .afterCalm("Long", it -> it.log.size() > 30)
        .progress(events -> counted.add(events - executed.get()))
        .requireHolds();
    // The difference is the step that begins each calm phase.
    assertTrue(counted.getLast() > 0 && counted.getLast() < 20, counted::toString);
  }

  @Test
  void threadsCorporaAndSamplersWorkAndCloseEveryInstance(@TempDir Path corpus) {
    var fuzz =
        pair(false, it -> List.of(1, 2, 3).forEach(it.allow(Fault.LOSS, 1)::send))
            .afterCalm("All", it -> it.log.size() == 3)
            .threads(2)
            .corpus(corpus);
    assertEquals(2, steps(fuzz, "All").size());
    assertFalse(fuzz.events(1).strategy(Strategy.UNIFORM).calmSteps(3).run().holds());
    var sampler = fuzz.sampler();
    var failing =
        LongStream.range(0, 200)
            .mapToObj(seed -> sampler.draw(seed, 10))
            .filter(it -> !it.holds())
            .findFirst()
            .orElseThrow();
    assertEquals(2, sampler.shorter(failing).findFirst().orElseThrow().steps().size());
    assertEquals(0, open.get());
  }

  @Test
  void anExceptionIsAViolationAndNondeterminismIsReported() {
    var fuzz = pair(it -> it.b.schedule("Tick", ofSeconds(1), () -> it.log.removeFirst()));
    assertEquals(List.of("Timeout(b, Tick)"), steps(fuzz, "throws NoSuchElementException"));
    var calls = new AtomicInteger();
    var flaky = pair(it -> it.a.step("Work", () -> assertTrue(calls.incrementAndGet() != 50)));
    assertSays(flaky.run(), "the simulation is not deterministic");
  }

  @Test
  void aViewThatThrowsHidesNoViolation() {
    var fuzz =
        pair(
                it -> {
                  it.send(1);
                  it.b.show(() -> 1 / it.log.size());
                })
            .always("Empty", it -> it.log.isEmpty());
    assertEquals(List.of("Empty"), fuzz.replay("Deliver(a, b, Note)").violated());
  }

  @Test
  void mistakesInSettingUpASimulatorAreRefused() {
    refused("two nodes are called a", it -> it.sim.node("a"));
    refused("a second network", it -> it.sim.orderedNetwork());
    refused("the budget faults is negative", it -> it.allow(Fault.LOSS, -1));
    refused("two budgets are called", it -> it.allow(Fault.LOSS, 1).allow(Fault.RESET, 1));
    refused("a, which has no handler", it -> it.network.send(it.b, it.a, new Note(1)));
    refused("two steps called Go", it -> List.of(1, 2).forEach(n -> it.a.step("Go", () -> {})));
    refused("tasks in one step", it -> spin(it.a));
    var fuzz = pair(it -> {}).always("Name", it -> true);
    assertThrows(IllegalArgumentException.class, () -> fuzz.afterCalm("Name", it -> true));
    assertThrows(IllegalArgumentException.class, () -> fuzz.calmSteps(0));
    assertThrows(IllegalStateException.class, () -> Fuzz.of(new Pipe(1)).calmSteps(1));
  }

  private static void spin(SimulatedNode node) {
    node.execute(() -> spin(node));
  }

  private void refused(String message, Consumer<Pair> mistake) {
    assertSays(assertThrows(IllegalArgumentException.class, pair(mistake)::run), message);
  }
}
