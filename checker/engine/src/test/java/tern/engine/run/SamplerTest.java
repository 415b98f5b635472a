package tern.engine.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tern.checker.engine.Step;
import tern.checker.engine.Strategy;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Fuzz;
import tern.harness.Schedule;
import tern.harness.StateMachine;

/// Tests the schedules that a jqwik property receives.
final class SamplerTest {
  /// Sends three messages to its peer, and can always take a step that changes nothing.
  private record Sender() implements Actor<Integer, Integer> {
    @Override
    public Integer start(Context<Integer> me) {
      return 0;
    }

    @Override
    public void steps(Integer sent, Steps<Integer, Integer> steps) {
      steps.addOptional("Idle", me -> sent);
      if (sent < 3) {
        steps.addOptional(
            "Send",
            me -> {
              me.broadcast(me.peers(), sent);
              return sent + 1;
            });
      }
    }

    @Override
    public Integer receive(Integer sent, Address from, Integer message, Context<Integer> me) {
      return me.ignore();
    }
  }

  private record Pair() implements ActorSystem<Integer> {
    @Override
    public void define(Actors<Integer> system) {
      system.add("n", 2, new Sender());
      system.unordered();
    }
  }

  /// Reaches 6 by six steps, or by a single one from the start.
  private record Ladder() implements StateMachine<Integer, String> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer n) {
      var other = n == 0 ? new Step<>("Vault", 6) : new Step<>("Down", n - 1);
      return List.of(new Step<>("Up", n + 1), other);
    }
  }

  private static <S, E> List<ReplayedSchedule<S, E>> tries(Supplier<Sampler<S, E>> samplers) {
    return new Random(1).longs(200).mapToObj(seed -> samplers.get().draw(seed, 100)).toList();
  }

  private static <S, E> void assertIndependent(Fuzz<S, E> fuzz) {
    var shared = fuzz.sampler();
    assertEquals(tries(fuzz::sampler), tries(() -> shared));
  }

  @Test
  void aScheduleDependsOnlyOnItsSeed() {
    assertIndependent(Fuzz.of(new Pair()));
    assertIndependent(Fuzz.of(new Ladder()));
  }

  @Test
  void randomNumbersThatOnlyAStepAsksForVaryWithTheSeedAlone() {
    var fuzz =
        Fuzz.simulate(sim -> {
          var rolls = new ArrayList<Integer>();
          sim.node("a").step("Roll", () -> rolls.add(sim.random().nextInt()));
          return rolls;
        });
    assertIndependent(fuzz);
    assertTrue(tries(fuzz::sampler).stream().map(Schedule::states).distinct().count() > 50);
  }

  @Test
  void shrinkingEndsWithItsProperty() {
    var fuzz = Fuzz.of(new Ladder()).always("Low", n -> n < 2);
    var sampler = fuzz.sampler();
    var run = new JqwikSummary();
    assertNotSame(new JqwikSummary().copyOf(sampler), run.copyOf(sampler));
    var candidates =
        sampler.shorterCheapestFirst(fuzz.follow(List.of("Up", "Down", "Up", "Up")), run::isClosed);
    assertEquals(1, candidates.peek(_ -> run.close()).toList().size());
  }

  @ParameterizedTest
  @Tag("exhaustive")
  @EnumSource(Strategy.class)
  void eachScheduleRunsToTheEndWithoutIdleStepsAndReplaysAlone(Strategy strategy) {
    var fuzz = Fuzz.of(new Pair()).strategy(strategy);

    for (var schedule : tries(fuzz::sampler)) {
      assertEquals(12, schedule.steps().size(), schedule::toString);
      assertEquals(schedule.steps(), fuzz.replay(schedule.steps()).steps());
    }
  }

  @Test
  void jqwikGetsTheCheapestCandidateFirstAndOtherCallersTheShortest() {
    var fuzz = Fuzz.of(new Ladder()).always("Low", n -> n < 6);
    var found = fuzz.replay("Up", "Up", "Down", "Up", "Up", "Up", "Up", "Up");
    var sampler = fuzz.sampler();

    assertEquals(
        List.of(7, 6, 1),
        sampler
            .shorterCheapestFirst((ReplayedSchedule<Integer, String>) found, () -> false)
            .limit(3)
            .map(it -> it.steps().size())
            .toList());
    assertEquals(List.of("Vault"), sampler.shorter(found).findFirst().orElseThrow().steps());
  }
}
