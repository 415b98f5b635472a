package tern.examples.pool;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import tern.jqwik.Behaviours;
import tern.spec.Behaviour;
import tern.spec.Spec;

class PoolTest {
  static final Spec SPEC = Spec.of(Path.of("src/test/tla/Pool.tla"));

  @Example
  void thePoolTakesEveryEdgeOfTheSpec() {
    SPEC.cover(PoolDriver::new).requireComplete();
  }

  @Provide
  Arbitrary<Behaviour> behaviours() {
    return Behaviours.of(SPEC, 100);
  }

  @Property
  void thePoolFollowsRandomBehaviours(@ForAll("behaviours") Behaviour behaviour) {
    behaviour.replayOn(new PoolDriver());
  }

  @Example
  void thePoolReplacesAnInvalidObjectAlthoughNobodyWaits() {
    var naive =
        Spec.of(
            Path.of("src/test/tla/Pool.tla"), Path.of("src/test/tla/PoolWithoutReplacement.cfg"));
    var failure = assertThrows(AssertionError.class, () -> naive.cover(PoolDriver::new, 1));
    assertEquals(
        """
        PoolDriver differs from Pool.tla after 2 steps:
           0  Init           [idle |-> {}, lent |-> {}, maxIdle |-> 1]
           1  Borrow -> 1    lent + {1}
           2  Invalidate(1)  lent - {1}
        In step 2:
          alive: only the code has {1}
          numIdle: 0 in the spec, 1 in the code
        Final state of the spec: [idle |-> {}, lent |-> {}, maxIdle |-> 1]
        Replay: SPEC.behaviour("[maxIdle |-> 1], Borrow, Invalidate(1)").replayOn(new PoolDriver());
        Random seed: 1\
        """,
        failure.getMessage());
  }
}
