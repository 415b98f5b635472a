package tern.kernel.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.MdsMap.State;

/// Tests that the reachability claims recognise each state of a recovering rank.
final class ReachClaimsTest {
  private static final Vector<String> STATES =
      Vector.of("ReachReplay", "ReachResolve", "ReachReconnect", "ReachRejoin", "ReachRecovered");

  private static TreeSet<String> reached(Fixture scene) {
    return STATES
        .filter(name -> Invariants.named(name).holds(scene.model(), scene.cluster()))
        .toSortedSet()
        .foldLeft(TreeSet.empty(), TreeSet::add);
  }

  @Test
  void aRecoveryReachesEachOfItsPhasesInTurn() {
    var scene =
        Fixture.of("client")
            .then(
                new Event.Halt(Fixture.R0),
                new Event.PublishFailed(Fixture.R0),
                new Event.PublishReplay(Fixture.R0));
    Vector<TreeSet<String>> all = Vector.empty();
    for (var state : State.values()) {
      if (state.isRecovering() || state == State.ACTIVE) {
        scene = scene.until(Fixture.R0, m -> !m.halted() && m.state() == state);
        all = all.append(reached(scene));
      }
    }
    assertEquals(STATES.map(TreeSet::of), all);
  }
}
