package tern.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.checker.conform.SameGraph;
import tern.checker.engine.Step;
import tern.examples.LeaseLock.Client;
import tern.examples.LeaseLock.Event;
import tern.examples.LeaseLock.State;
import tern.harness.Check;
import tern.harness.Fuzz;
import tern.harness.Property;
import tern.harness.StateMachine;

class LeaseLockTest {
  private static final LeaseLock LOCK = new LeaseLock(2, 2);

  /// This test pins the deliberate bug. After fixing [LeaseLock#held], make it call
  /// `requireHolds()`.
  @Test
  void twoClientsCanHoldTheLockAtOnce() {
    var result = Check.of(LOCK).run();
    assertEquals(
        List.of("✗ Exclusive does not hold after 8 steps"),
        result.violations().stream().map(violation -> violation.what()).toList());
  }

  @Test
  @Tag("exhaustive")
  void randomWalksFindTwoHoldersAmongManyClients() {
    var result = Fuzz.of(new LeaseLock(8, 2)).seed(1).untilFirst().run();
    assertEquals(8, result.violations().firstEntry().getValue().steps().size());
  }

  @Test
  @Tag("exhaustive")
  void javaAndTlaHaveTheSameGraph() {
    SameGraph.require(LOCK, Path.of("src/main/tla/LeaseLock.tla"));
  }

  /// The fixed lock: a client subtracts the time that it waited for the grant from its lease.
  private record Mended(LeaseLock lock) implements StateMachine<State, Event> {
    @Override
    public List<Property<State>> properties() {
      return lock.properties();
    }

    @Override
    public State initial() {
      return lock.initial();
    }

    @Override
    public List<Step<State, Event>> steps(State now) {
      return lock.steps(now).stream()
          .map(step ->
              step.event() instanceof Event.Receive(int c)
                  ? new Step<>(step.event(), step.next().with(c, holding(now.client().get(c))))
                  : step)
          .toList();
    }

    private Client holding(Client asking) {
      return new Client(false, 0, lock.lease() - asking.waited());
    }
  }

  @Test
  void aLeaseThatCountsFromTheRequestIsExclusive() {
    assertTrue(Check.of(new Mended(new LeaseLock(3, 2))).run().requireHolds().holds());
  }
}
