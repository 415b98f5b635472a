package tern.engine.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Step;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.liveness.SmallGraph.Edge;
import tern.harness.Check;
import tern.harness.StateMachine;

/// Tests the liveness check on the shapes that checkers often get wrong: joining paths, cycles and
/// terminal states.
class LivenessGraphTest {
  private static final AtomicInteger CALLS = new AtomicInteger();

  private static String lasso(TerminationResult<Integer, Edge> ends) {
    return ends.lasso().map(LivenessGraphTest::text).orElse("ends");
  }

  /// Formats a lasso as stem and cycle. `0 1 | 2 1` goes from 0 to 1, then to 2 and back forever.
  private static String text(Lasso<Integer, Edge> lasso) {
    var text = new StringBuilder().append(lasso.stem().initial());
    lasso.stem().steps().forEach(step -> text.append(' ').append(step.next()));
    text.append(" |");
    lasso.cycle().forEach(step -> text.append(' ').append(step.next()));
    return text.toString();
  }

  @Test
  void theCheckFollowsTheStepsThatTheSearchHasRecorded() {
    var counter =
        new StateMachine<Integer, String>() {
          @Override
          public Integer initial() {
            return 0;
          }

          @Override
          public List<Step<Integer, String>> steps(Integer state) {
            CALLS.incrementAndGet();
            return List.of(new Step<>("Tick", (state + 1) % 10_000));
          }
        };
    Check.of(counter).leadsTo("Wraps", it -> it == 1, it -> it == 0).run().requireHolds();
    assertTrue(CALLS.get() < 15_000, CALLS + " calls");
  }

  // Paths that join.

  @Test
  void aTaskThatEndsOnOnlyOneOfTwoJoiningPathsIsAViolation() {
    // A checker that remembers that the task ended on the first path to 3 misses that it did not
    // end on the second.
    var graph = SmallGraph.of("0-1>1 0-1>2 1-1>3 2-1>3").with(Map.of("A", List.of(0, 2, 3)));
    assertEquals("0 1 3 |", lasso(graph.ends("A")));
  }

  @Test
  void aTaskThatEndsAfterTwoPathsJoinIsNoViolation() {
    var graph = SmallGraph.of("0-1>1 0-1>2 1-1>3 2-1>3").with(Map.of("A", List.of(0, 1, 2)));
    assertEquals("ends", lasso(graph.ends("A")));
  }

  @Test
  void aCycleThatTwoPathsReachIsFound() {
    // The search first finishes 3 by way of 1, but the cycle closes by way of 2.
    var graph = SmallGraph.of("0-0>1 0-0>2 1-0>3 2-0>3 3-0>2").with(Map.of("A", List.of(2, 3)));
    assertEquals("0 2 |", lasso(graph.ends("A")));
    var fair = SmallGraph.of("0-1>1 0-1>2 1-1>3 2-1>3 3-1>2").with(Map.of("A", List.of(2, 3)));
    assertEquals("0 2 | 3 2", lasso(fair.ends("A")));
  }

  @Test
  void eachAttemptCountsAsATaskOfItsOwn() {
    var graph = SmallGraph.of("0-1>1 1-1>0").with(Map.of("A1", List.of(0), "A2", List.of(1)));
    assertEquals("ends", lasso(graph.ends("A")));
  }

  // Cycles.

  @Test
  void aCycleOnWhichTheTaskNeverEndsIsACounterexample() {
    var graph = SmallGraph.of("0-1>1 1-1>2 2-1>1").with(Map.of("A", List.of(1, 2)));
    assertEquals("0 1 | 2 1", lasso(graph.ends("A")));
  }

  @Test
  void aCycleOnWhichTheTaskEndsIsNoCounterexample() {
    var graph = SmallGraph.of("0-1>1 1-1>2 2-1>0").with(Map.of("A", List.of(0, 1)));
    assertEquals("ends", lasso(graph.ends("A")));
  }

  @Test
  void aCycleWithAContinuouslyEnabledFairExitIsNoCounterexample() {
    var graph = SmallGraph.of("0-1>1 1-1>0 0-2>2 1-2>2").with(Map.of("A", List.of(0, 1)));
    assertEquals("ends", lasso(graph.ends("A")));
  }

  @Test
  void aCycleWithAnIntermittentlyEnabledExitIsACounterexample() {
    var graph = SmallGraph.of("0-1>1 1-1>0 0-2>2").with(Map.of("A", List.of(0, 1)));
    assertEquals("0 | 1 0", lasso(graph.ends("A")));
  }

  @Test
  void aLassosCycleSatisfiesEveryFairnessConditionEvenIfThatMakesItLonger() {
    // A cycle through only 0 and 1 would starve source 2, which takes the step from 1 to 2.
    var graph =
        SmallGraph.of("0-1>1 1-1>0 0-2>3 1-2>2 2-1>0 2-2>3").with(Map.of("A", List.of(0, 1, 2)));
    assertEquals("0 | 1 2 0", lasso(graph.ends("A")));
  }

  @Test
  void aComponentThatIsFairOnlyWhereTheTaskHasEndedIsNotFair() {
    // Source 2 only takes steps into state 2, in which the task has ended.
    var graph = SmallGraph.of("0-1>1 1-1>0 1-2>2 2-1>0 0-2>2").with(Map.of("A", List.of(0, 1)));
    assertEquals("ends", lasso(graph.ends("A")));
  }

  @Test
  void aStutteringStepNeitherSatisfiesFairnessNorEndsALasso() {
    var graph = SmallGraph.of("0-1>1 1-1>1").with(Map.of("A", List.of(1)));
    assertEquals("0 1 |", lasso(graph.ends("A")));
  }

  // Terminal states.

  @Test
  void anOptionalStepNeedNotHappen() {
    var graph = SmallGraph.of("0-1>1 1-0>2").with(Map.of("A", List.of(1)));
    assertEquals("0 1 |", lasso(graph.ends("A")));
    assertEquals(
        "ends", lasso(SmallGraph.of("0-1>1 1-1>2").with(Map.of("A", List.of(1))).ends("A")));
  }

  @Test
  void aFailureIsDistinguishedFromALivenessViolation() {
    var graph =
        SmallGraph.of("0-1>1 0-1>2 1-1>2 1-1>3")
            .with(Map.of("A", List.of(1, 2), "B", List.of(3)))
            .withDead(2);
    assertEquals(new TerminationResult<>("A", 1, Optional.empty()), graph.ends("A"));
    assertEquals(LivenessAnswer.UNLESS_FAILED, graph.ends("A").answer());
    assertEquals(LivenessAnswer.VIOLATED, graph.ends("B").answer());
  }

  // Reachability of a quiescent state.

  @Test
  void allStatesOfACycleCanReachQuiescenceIfOneCan() {
    var rest = SmallGraph.of("0-1>1 1-1>2 2-1>0 2-0>3").withQuiet(3).check().rest();
    assertEquals(new QuiescenceResult<>(4, 0, 0, 0, 0, Optional.empty()), rest);
    assertEquals(LivenessAnswer.HOLDS, rest.answer());
  }

  @Test
  void aPathToQuiescenceAfterAJoinCountsForBothJoiningPaths() {
    var rest = SmallGraph.of("0-1>1 0-1>2 1-1>3 2-1>3 3-1>4").withQuiet(4).check().rest();
    assertEquals(5, rest.canRest());
  }

  @Test
  void theNearestStateThatCannotReachQuiescenceIsTheWitness() {
    var rest = SmallGraph.of("0-1>1 1-1>4 0-1>2 2-1>3 3-1>2").withQuiet(4).check().rest();
    assertEquals(LivenessAnswer.VIOLATED, rest.answer());
    assertEquals(2, rest.stuck());
    assertEquals(2, rest.witness().orElseThrow().last());
  }

  @Test
  void aStateThatCanOnlyFailIsDoomedAndNotStuck() {
    var rest =
        SmallGraph.of("0-1>1 0-1>4 1-1>2 2-1>1 2-1>3").withQuiet(4).withDead(3).check().rest();
    assertEquals(new QuiescenceResult<>(2, 0, 1, 2, 0, Optional.empty()), rest);
    assertEquals(LivenessAnswer.UNLESS_FAILED, rest.answer());
  }

  // The graph traversal itself.

  @Test
  @Tag("exhaustive")
  void aLongPathDoesNotOverflowTheStack() {
    int states = 200_000;
    var line = new Line(states);
    var graph = new Explorer(2).explore(line, List.of(), Limits.NONE, ExploreProgress.NONE);
    var demands = new LivenessProblem<Integer, Integer>(List.of(), _ -> List.of(), step -> step);
    var rest = Liveness.check(graph, demands, _ -> true).orElseThrow().rest();
    assertEquals(states + 1, rest.canRest());
  }

  @Test
  void theCheckCanBeCancelled() {
    var graph = SmallGraph.of("0-1>1");
    assertTrue(Liveness.check(graph.explore(), graph.demands(), _ -> false).isEmpty());
  }

  @Test
  void aGraphThatIsNotCompleteIsRefused() {
    var limits = new Limits(1, Duration.ofHours(1));
    var graph = SmallGraph.of("0-1>1 1-1>2");
    var part = new Explorer(1).explore(graph, List.of(), limits, ExploreProgress.NONE);
    assertFalse(part.complete());
    assertThrows(
        IllegalArgumentException.class, () -> Liveness.check(part, graph.demands(), _ -> true));
  }
}
