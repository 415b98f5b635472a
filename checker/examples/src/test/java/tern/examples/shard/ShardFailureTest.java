package tern.examples.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tern.checker.conform.Refines;
import tern.checker.conform.SameGraph;
import tern.checker.engine.Step;
import tern.harness.Check;
import tern.harness.Fairness;
import tern.harness.StateMachine;

/// Pins the failures that the README and `docs/your-kernel.md` show.
final class ShardFailureTest {
  /// A kernel whose frozen store accepts writes.
  record Leaky(int attempts, boolean checksAttempt)
      implements StateMachine<Shard.State, Shard.Event> {
    @Override
    public Shard.State initial() {
      return new Shard(attempts).initial();
    }

    @Override
    public List<Step<Shard.State, Shard.Event>> steps(Shard.State now) {
      var steps = new ArrayList<>(new Shard(attempts).steps(now));
      if (now.source().role() == Store.Role.FROZEN && now.acked().size() < attempts) {
        steps.add(new Step<>(new Shard.Write(), now.write(now.source().attempt())));
      }
      return steps;
    }
  }

  @Test
  void theReplayNamesAStepThatOnlyTheKernelAllows() {
    var comparison = SameGraph.of(new Leaky(1, true), ShardTest.SPEC);
    var error = assertThrows(AssertionError.class, () -> comparison.replay(1_000, 7));
    var expected =
        """
        Step 2, Write, is allowed only by the class
        Replay of Shard.tla on Leaky[attempts=1, checksAttempt=true]:
           1  Freeze
        Then only the class allows Write.
          Shard.tla:24  source.role = "SERVING"  is false where source.role = "FROZEN"
        """;
    assertEquals(expected.lines().toList(), headlineAndTrace(error));
  }

  private static List<String> headlineAndTrace(AssertionError error) {
    var headline = String.valueOf(error.getMessage()).lines().limit(1);
    var trace = String.valueOf(error.getCause()).lines().skip(1);
    return Stream.concat(headline, trace).toList();
  }

  @Test
  void aRefinementSaysWhatItHasAssumed() {
    var expected =
        """
        Hidden, and so not compared: acked.
        Taken as one step: Write + Freeze.
        """;
    assertEquals(expected, Refines.of(new Hasty(2, true), ShardTest.SPEC).require() + "\n");
  }

  @Test
  void aRefinementNamesAStepThatNothingExplains() {
    var error =
        assertThrows(AssertionError.class, Refines.of(new Leaky(1, true), ShardTest.SPEC)::require);
    var expected =
        """
        Step 2, Write, is not explained by up to 3 steps of Shard.tla
          source.role is "SERVING" in the spec, and "FROZEN" in the class
          Before the step, Write is disabled: Shard.tla:24  source.role = "SERVING"  is false
        ...
           1  Freeze
                = Freeze
           2  Write
                nearest: GiveUp
                   then: Write
        """
            .split("\\.\\.\\.", -1);
    assertTrue(String.valueOf(error.getMessage()).startsWith(expected[0].strip()), error::toString);
    assertTrue(
        String.valueOf(error.getCause()).endsWith(expected[1].stripTrailing()), error::toString);
  }

  @Test
  void aFixedCounterexampleSaysWhichStepHasChanged() {
    var ending = SameGraph.of(new Shard(2), ShardTest.SPEC).replay(ShardTest.TRACE).ending();
    var expected =
        """
        neither side allows step 6, since
        Deliver([attempt |-> 1, type |-> "Accept"]) leads to a different state:
        network has [type |-> "Commit"] only in the trace
        """;
    assertTrue(ending.endsWith(String.join(" ", expected.lines().toList())), ending);
  }

  @Test
  void aLateAnswerLosesAWrite() {
    var violation = Check.of(new Shard(2, false)).run().violations().getFirst();
    assertEquals("NoLostWrite", violation.property());
    assertEquals(7, violation.path().length());
  }

  @Test
  void withoutFairDeliveriesTheShardMayStayFrozen() {
    var violations = Check.of(new Shard(2)).fair(Fairness.none()).run().violations();
    assertEquals(List.of("Available"), violations.stream().map(it -> it.property()).toList());
  }
}
