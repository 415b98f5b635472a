package tern.examples.published;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.harness.ActorEvent;
import tern.harness.ActorSystem;
import tern.harness.Check;
import tern.harness.Walk;
import tern.harness.World;

/// [Check#dropStaleMessages] finds six published bugs, and verifies five of the fixes at the size
/// of their bug. Zyzzyva's fix is not searched. A language model wrote the protocols from excerpts
/// of the sources and from memory, so each matches the mechanism of its bug, but not every
/// published step.
///
/// `-Dpublished.slow=true` adds the cases that take over ten seconds.
class PublishedBugsTest {
  private static final boolean SLOW = Boolean.getBoolean("published.slow");

  /// The limit on states for Zyzzyva with three views. All other cases have the default limits.
  private static final int RAISED_LIMIT = 40_000_000;

  /// A protocol with its first violation, and the states that the last round takes to find it.
  record Bug(ActorSystem<?> protocol, String property, int steps, int states) {}

  /// A protocol that holds, with its number of states.
  record Fix(ActorSystem<?> protocol, int states) {}

  @Test
  void kafkasBugIsFoundAndItsFixHolds() {
    findsTheBug(new Bug(new KafkaEpoch(2, 2, 3, false), "AckedEverywhere", 14, 1_359));
    verifiesTheFix(new Fix(new KafkaEpoch(2, 2, 3, true), 1_835));
  }

  static Stream<Bug> bugs() {
    var quick =
        Stream.of(
            new Bug(new PaxosPromise(3, 2, 3, false), "Agreement", 24, 249_429),
            new Bug(new ZabSync(3, 3, 1, 1, false), "LeaderHasCommitted", 22, 628_871),
            new Bug(new Vr(3, 1, 1, 2, false), "NothingLost", 20, 619_042));
    var slow =
        Stream.of(
            new Bug(new Reconfig(4, 4, 3, 2, false), "LeaderComplete", 18, 610_251),
            new Bug(new Zyzzyva(3, false), "CompletedStays", 25, 16_023_584));
    return SLOW ? Stream.concat(quick, slow) : quick;
  }

  static Stream<Fix> fixes() {
    var quick =
        Stream.of(
            new Fix(new PaxosPromise(3, 2, 3, true), 60_925),
            new Fix(new ZabSync(3, 3, 1, 1, true), 1_695_574),
            new Fix(new Vr(3, 1, 1, 2, true), 478_929));
    var slow = Stream.of(new Fix(new Reconfig(4, 4, 3, 2, true), 960_846));
    return SLOW ? Stream.concat(quick, slow) : quick;
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("exhaustive")
  void findsTheBug(Bug bug) {
    requireFound(bug.protocol, bug);
  }

  @ParameterizedTest
  @MethodSource("fixes")
  @Tag("exhaustive")
  void verifiesTheFix(Fix fix) {
    var result = check(fix.protocol).run();
    assertTrue(result.holds(), result::toString);
    assertEquals(fix.states, result.states());
  }

  private static <M> void requireFound(ActorSystem<M> protocol, Bug bug) {
    var check = check(protocol).untilFirst();
    var result = (protocol instanceof Zyzzyva ? check.maxStates(RAISED_LIMIT) : check).run();
    var violation = result.violations().getFirst();
    assertEquals(
        bug, new Bug(protocol, violation.property(), violation.path().length(), result.states()));
    var end = Walk.along(protocol, violation.path()).state();
    assertFalse(protocol.properties().getFirst().test().test(end));
  }

  private static <M> Check<World<M>, ActorEvent> check(ActorSystem<M> protocol) {
    var check = Check.of(protocol).dropStaleMessages();
    return protocol instanceof Reconfig ? check.symmetry() : check;
  }
}
