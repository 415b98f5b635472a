package tern.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.ROOT;

import io.vavr.Tuple;
import io.vavr.collection.List;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.cache.Authority;
import tern.kernel.journal.Entry;
import tern.kernel.journal.Segments;
import tern.kernel.session.Cap;
import tern.kernel.session.Caps;
import tern.kernel.session.Flushing;
import tern.kernel.session.Sessions;

/// Tests the stable methods and constructors that only programs of earlier releases call.
final class OlderSignaturesTest {
  private final Fixture scene = Fixture.of("client");
  private final Rules rules = scene.model().rules();
  private final Mds m = scene.at(R0);

  @Test
  void shorterConstructorsLeaveTheLaterFeaturesOff() {
    var pins = TreeMap.of(A, R1);
    var expected =
        Settings.NONE.withExportPins(pins).withThrashExports(true).withStaleFreezes(false);
    assertEquals(expected, new Settings(pins, true, false, false));
    assertEquals(expected.withLaggy(true), new Settings(pins, true, false, false, true));
    assertEquals(
        Step.begin(rules, m).withRunning(true),
        new Step(rules, m, Vector.empty(), null, false, true));
  }

  @Test
  void aChangeOfARegionLeavesTheOtherDirfragsAlone() {
    var region = Authority.dirfrags(rules.tree(), m, A);
    assertEquals(List.of(Tuple.of(A, m.dirfrag(A))), region);
    var changed = Authority.changeAll(m, region, it -> it.withNonce(7));
    assertEquals(m.cache().put(A, m.dirfrag(A).withNonce(7)), changed.cache());
  }

  @Test
  @SuppressWarnings("deprecation")
  void aClientDoesNotNoticeACrash() {
    assertEquals(scene.at(C1), scene.at(C1).bereaved(R0, TreeMap.of(A, 1)));
  }

  @Test
  void aSegmentIsReplayedFromItsSubtreeMap() {
    var entries = Vector.<Entry>of(new Entry.ESubtreeMap(m.durable(), TreeSet.empty()));
    assertEquals(
        m.durable(), Segments.replay(rules, m.withDurable(TreeMap.empty()), entries).durable());
  }

  @Test
  void theCapsOfAllClientsAreImported() {
    var exports = TreeMap.of(A, TreeMap.of(C1, new Cap.Exported(1, 1, 1, 1)));
    assertEquals(Caps.importedCaps(m, exports, TreeSet.of(C1)), Caps.importedCaps(m, exports));
    assertNotEquals(Caps.importedCaps(m, exports, TreeSet.empty()), Caps.importedCaps(m, exports));
  }

  @Test
  void onlyAClientWithACapIsAskedToFlush() {
    assertEquals(TreeSet.of(C1), Flushing.asked(m.sessionMap(), TreeSet.of(A)));
    assertEquals(TreeSet.empty(), Flushing.asked(m.sessionMap(), TreeSet.of(ROOT)));
  }

  @Test
  void theSessionOfAClientThatIsGoneGoesStaleAndIsKilled() {
    var turn = Turn.of(rules, m);
    var stale = scene.then(new Event.ClientGone(C1), new Event.FindIdleSessions(R0, C1));
    assertEquals(Fixture.disabled("Lapses(r, c)"), Sessions.findIdleSessions(turn, C1, false));
    assertEquals(Fixture.taken(stale.at(R0)), Sessions.findIdleSessions(turn, C1, true));
    var killed = Sessions.killSession(Turn.of(rules, stale.at(R0)), C1);
    assertInstanceOf(Transition.Taken.class, killed);
    assertEquals(stale.step(new Event.KillSession(R0, C1)), killed);
  }
}
