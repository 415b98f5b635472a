package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.engine.Step;
import tern.checker.engine.Strategy;

/// Tests the series of schedules that a jqwik property receives.
final class SamplerSeriesTest {
  /// A lock with ten phases. In each, one of five keys leads on, and the others end the walk.
  private record Lock() implements StateMachine<String, Integer> {
    @Override
    public String initial() {
      return "a";
    }

    @Override
    public List<Step<String, Integer>> steps(String phase) {
      char at = phase.charAt(0);
      return IntStream.range(0, at < 'k' ? 5 : 0)
          .mapToObj(key -> new Step<>(key, key == at * 3 % 5 ? "" + (char) (at + 1) : "z"))
          .toList();
    }
  }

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

  private static <S, E> List<Schedule<S, E>> tries(Sampler<S, E>.Series series, int count) {
    return new Random(1).longs(count).mapToObj(series::next).toList();
  }

  @Test
  void theDefaultContinuesFromNovelStatesButUniformChoiceDoesNot() {
    var fuzz = Fuzz.of(new Lock()).always("Shut", it -> !it.equals("k"));
    assertFalse(tries(fuzz.sampler().series(100), 2_000).stream().allMatch(Schedule::holds));

    var uniform = fuzz.strategy(Strategy.UNIFORM);
    assertTrue(tries(uniform.sampler().series(100), 2_000).stream().allMatch(Schedule::holds));
  }

  /// After a failure, jqwik generates the values up to that one, and then starts over.
  @ParameterizedTest
  @ValueSource(ints = {10, 150})
  void theSameSeedsRepeatASeriesEvenAfterEarlierTries(int earlier) {
    var fuzz = Fuzz.of(new Pair());
    var expected = tries(fuzz.sampler().series(100), 200);
    var series = fuzz.sampler().series(100);

    assertEquals(expected.subList(0, earlier), tries(series, earlier));
    assertEquals(expected, tries(series, 200));
  }

  @ParameterizedTest
  @EnumSource(Strategy.class)
  void eachScheduleRunsToTheEndWithoutIdleStepsAndReplaysAlone(Strategy strategy) {
    var fuzz = Fuzz.of(new Pair()).strategy(strategy);

    for (var schedule : tries(fuzz.sampler().series(100), 200)) {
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
        sampler.shorterCheapestFirst(found).limit(3).map(it -> it.steps().size()).toList());
    assertEquals(List.of("Vault"), sampler.shorter(found).findFirst().orElseThrow().steps());
  }
}
