package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.harness.ReferenceSimulator.Freedom;

/// Compares the outcomes that simulations of [RandomProgram]s reach with those that the
/// [ReferenceSimulator] enumerates. An outcome is the log of each node. To use other programs, pass
/// `-Doracle.seed=FIRST` and `-Doracle.programs=COUNT`.
@Tag("larger-when-exhaustive")
final class SimulatorOracleTest {
  private static final boolean EXHAUSTIVE = System.getProperty("excludedGroups", "").isEmpty();
  private static final int MIN_OUTCOMES = 20;

  /// The factor on the shares of misses. They are means, and the default tier has three programs.
  private static final int MARGIN = EXHAUSTIVE ? 1 : 2;

  private static final List<Case> CASES = cases(RandomProgram::of, EXHAUSTIVE ? 30 : 3);

  /// A program with its outcomes.
  ///
  /// @param allowed also has the outcomes that only a documented difference from the JDK allows
  /// @param withoutWaits the least number of steps to each outcome for which no time need pass
  private record Case(
      RandomProgram program,
      Set<List<String>> all,
      Set<List<String>> allowed,
      Map<List<String>, Integer> withoutWaits) {}

  private static List<Case> cases(LongFunction<RandomProgram> programs, int count) {
    return LongStream.iterate(Long.getLong("oracle.seed", 1), it -> it + 1)
        .mapToObj(programs)
        .<Case>mapMulti(SimulatorOracleTest::addIfSuitable)
        .limit(Integer.getInteger("oracle.programs", count))
        .toList();
  }

  private static void addIfSuitable(RandomProgram program, Consumer<Case> cases) {
    var plain = ReferenceSimulator.outcomes(program, Freedom.NONE).orElse(Map.of());
    if (plain.size() >= MIN_OUTCOMES) {
      ReferenceSimulator.outcomes(program, Freedom.OVERTAKING)
          .ifPresent(allowed -> {
            var all = ReferenceSimulator.outcomes(program, Freedom.TIME).orElseThrow();
            cases.accept(new Case(program, all.keySet(), allowed.keySet(), plain));
          });
    }
  }

  /// Runs a program in Tern's simulator.
  private static final class Simulated implements RandomProgram.Effects {
    private final RandomProgram program;
    private final String[] logs;
    private final SimulatedNetwork<String> network;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final Map<String, SimulatedNode.Alarm> alarms = new HashMap<>();
    private final List<ScheduledExecutorService> pools = new ArrayList<>();

    Simulated(Simulator sim, RandomProgram program) {
      this.program = program;
      logs = Collections.nCopies(program.nodes(), "").toArray(String[]::new);
      network = program.ordered() ? sim.orderedNetwork() : sim.unorderedNetwork();
      if (program.fault() != null) {
        network.allow(program.fault(), sim.budget("faults", 1));
      }
      var crashes = sim.budget("crashes", program.crashes());
      for (int i = 0; i < program.nodes(); i++) {
        int index = i;
        var node = sim.node("n" + index);
        nodes.add(node);
        network.listen(node, (from, message) -> input(index, message));
        node.crashes(
            crashes, () -> input(index, RandomProgram.CRASH), () -> input(index, "restart"));
      }
      var requests = sim.budget("requests", program.requests());
      nodes.getFirst().step("Request", () -> input(0, "request")).costs(requests);
      var delays = sim.budget("delays", 2);
      for (int i = 0; i < program.nodes() * program.pools(); i++) {
        pools.add(nodes.get(i / program.pools()).newExecutor(delays));
      }
      for (int i = 0; i < program.nodes(); i++) {
        input(i, "start");
      }
    }

    private void input(int node, String input) {
      program.input(logs, node, input, this);
    }

    List<String> outcome() {
      return List.of(logs);
    }

    @Override
    public void send(int from, int to, String message) {
      network.send(nodes.get(from), nodes.get(to), message);
    }

    @Override
    public void set(int node, String timer, int seconds) {
      var delay = Duration.ofSeconds(seconds);
      alarms.put(node + timer, nodes.get(node).schedule(timer, delay, () -> input(node, timer)));
    }

    @Override
    public void submit(int node, int pool, String task, int seconds) {
      var executor = pools.get(node * program.pools() + pool);
      var _ = executor.schedule(() -> input(node, task), seconds, TimeUnit.SECONDS);
    }

    @Override
    public void cancel(int node, String timer) {
      var alarm = alarms.get(node + timer);
      if (alarm != null) {
        alarm.cancel();
      }
    }
  }

  private static Fuzz<Simulated, SimulatedStep> fuzz(RandomProgram program) {
    return Fuzz.simulate(sim -> new Simulated(sim, program)).seed(program.seed());
  }

  /// Requires that a search reaches only possible outcomes, and misses at most a share of them.
  private static void compare(List<Case> cases, Consumer<Fuzz<?, ?>> search, double missedShare) {
    int outcomes = 0;
    int missed = 0;
    int overtaking = 0;
    for (var it : cases) {
      var seen = new HashSet<List<String>>();
      search.accept(
          fuzz(it.program())
              .always(
                  "Noted",
                  state -> {
                    seen.add(state.outcome());
                    return true;
                  }));
      outcomes += it.all().size();
      missed += (int) it.all().stream().filter(outcome -> !seen.contains(outcome)).count();
      seen.removeAll(it.all());
      overtaking += seen.size();
      seen.removeAll(it.allowed());
      assertEquals(Set.of(), seen, "impossible outcomes of " + it.program());
    }
    var result = missed + " of " + outcomes + " outcomes were missed";
    if (System.getProperty("oracle.programs") != null) {
      System.out.println(
          result + "; in " + overtaking + " others, a task overtook an overdue timer");
    }
    assertTrue(missed < MARGIN * missedShare * outcomes, result);
  }

  @Test
  void aShortRunReachesMostOutcomesOfOneProgramAndNoOther() {
    compare(CASES.subList(0, 1), fuzz -> assertTrue(fuzz.events(20_000).run().holds()), 0.05);
  }

  @Test
  @Tag("exhaustive")
  void fuzzReachesNearlyEveryOutcomeAndNoOther() {
    compare(CASES, fuzz -> assertTrue(fuzz.run().holds()), 0.005);
  }

  @Test
  @Tag("exhaustive")
  void fuzzReachesNearlyEveryOutcomeOfExecutorsAndNoOther() {
    var cases = cases(RandomProgram::withPools, 15);
    // A single program may miss 7 % of its outcomes, so a small sample needs a margin.
    compare(cases, fuzz -> assertTrue(fuzz.run().holds()), cases.size() < 200 ? 0.02 : 0.01);
  }

  @Test
  @Tag("exhaustive")
  void aThousandSchedulesReachMostOutcomesAndNoOther() {
    compare(
        CASES,
        fuzz -> {
          var sampler = fuzz.sampler();
          new Random(1).longs(1_000).forEach(it -> assertTrue(sampler.draw(it, 200).holds()));
        },
        0.05);
  }

  @Test
  void aPlantedFailureIsFoundAndShrunkToItsShortestSchedule() {
    for (var it : CASES) {
      var outcomes = List.copyOf(it.withoutWaits().keySet());
      var target = outcomes.get(new Random(it.program().seed()).nextInt(outcomes.size()));
      var fuzz = fuzz(it.program()).always("Planted", state -> !state.outcome().equals(target));
      var found = fuzz.untilFirst().run().violations().get("Planted");
      var steps = Objects.requireNonNull(found, () -> "missed in " + it.program()).steps();
      assertFalse(fuzz.replay(steps).holds());
      assertTrue(
          steps.size() <= Objects.requireNonNull(it.withoutWaits().get(target)),
          steps + " is not shortest in " + it.program());
    }
  }
}
