package tern.kernel.stopping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;
import static tern.kernel.Fixture.died;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Effect;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Transition;
import tern.kernel.cache.Pin;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;
import tern.kernel.recovery.Recovery;

final class HandleMdsMapTest {

  private static final Event.AtRank SEE = new Event.HandleMdsMap(R0, 1);
  private static final TreeSet<Dir> NONE = TreeSet.empty();
  private static final TreeSet<Rank> NOBODY = TreeSet.empty();

  /// Returns a scene in which the MDS map that marks rank 1 as stopped is pending at rank 0, whose
  /// state `before` has changed.
  private static Fixture stopped(UnaryOperator<Mds> before) {
    var scene = Fixture.of("one").with(R0, before);
    var map = scene.at(R0).map().withState(R1, State.STOPPED).nextEpoch();
    return scene.published(R0, map);
  }

  private static Mds seen(Fixture scene) {
    return scene.at(R0).withMap(scene.cluster().maps().get(R0).get().head());
  }

  private static UnaryOperator<Mds> importing(Import entry) {
    return m -> m.withImport(B, entry);
  }

  @Test
  void aRankStoresANewMap() {
    var scene = Fixture.of("one").then(new Event.PublishEpoch());
    assertEquals(taken(seen(scene)), scene.step(SEE));
  }

  @Test
  void handleMdsMapIsDisabledWithoutAPendingMap() {
    assertEquals(disabled("k <= Len(maps[r])"), Fixture.of("one").step(SEE));
  }

  @Test
  void aNewMapWakesItsWaiters() {
    var scene =
        Fixture.of("oneWaits").then(new Event.ExportDir(R0, A, R1), new Event.PublishEpoch());
    var expected =
        seen(scene)
            .withWaiting(Vector.empty())
            .withContexts(Vector.of(new Context.DispatchExportDir(A, 1, 1)));
    assertEquals(taken(expected), scene.step(SEE));
  }

  @Test
  void aDiscoveringImportFromAStoppedRankIsRemoved() {
    var scene = stopped(importing(new Import.Discovering(R1, 1)));
    assertEquals(taken(seen(scene).withImports(TreeMap.empty())), scene.step(SEE));
  }

  @Test
  void aDiscoveredImportFromAStoppedRankIsRemovedAndUnpinsItsInode() {
    var scene = stopped(m -> m.withImport(A, new Import.Discovered(R1, 1)).pin(A, Pin.IMPORTING));
    var expected = seen(scene).withImports(TreeMap.empty()).unpin(A, Pin.IMPORTING);
    assertEquals(taken(expected), scene.step(SEE));
  }

  @Test
  void anImportThatWaitsForItsFinishIsAmbiguous() {
    var scene = stopped(m -> m.withImport(A, new Import.Acking(R1, 1, NONE, NOBODY)));
    assertEquals(taken(seen(scene).withAmbiguousImports(TreeMap.of(A, NONE))), scene.step(SEE));
  }

  @Test
  void losingAPeerAbortsIfTheRootOfAnImportIsUncached() {
    var scene =
        stopped(m ->
            importing(new Import.Prepped(R1, 1, NONE, NOBODY))
                .apply(m.withCache(m.cache().remove(B))));
    assertEquals(died(Assertion.HandleMdsFailureOrStopDir), scene.step(SEE));
  }

  @Test
  void losingTheExporterAbortsIfTheInodeOfTheImportIsUncached() {
    var scene =
        stopped(
            m -> importing(new Import.Discovered(R1, 1)).apply(m.withInodes(m.inodes().remove(B))));
    assertEquals(died(Assertion.HandleMdsFailureOrStopInode), scene.step(SEE));
  }

  @Test
  void anImportFromAnotherRankForgetsTheBystander() {
    var scene = stopped(importing(new Import.Prepped(R2, 1, NONE, TreeSet.of(R1))));
    var expected = seen(scene).withImport(B, new Import.Prepped(R2, 1, NONE, NOBODY));
    assertEquals(taken(expected), scene.step(SEE));
  }

  @Test
  void aWarningExportContinuesWithoutAStoppedBystander() {
    var who = TreeSet.of(R1);
    var scene = stopped(m -> m.withExport(B, new Export.Warning(R2, 4, NONE, who, who)));
    var expected =
        seen(scene)
            .withExport(B, new Export.Warning(R2, 4, NONE, NOBODY, NOBODY))
            .withJournal(Vector.of(new Entry.ExportGo(B, 4)));
    assertEquals(taken(expected), scene.step(SEE));
  }

  @Test
  void aWarningExportStillWaitsForTheOtherBystanders() {
    var who = TreeSet.of(R1, R2);
    var scene = stopped(m -> m.withExport(B, new Export.Warning(R2, 4, NONE, who, who)));
    var others = new Export.Warning(R2, 4, NONE, TreeSet.of(R2), TreeSet.of(R2));
    assertEquals(taken(seen(scene).withExport(B, others)), scene.step(SEE));
  }

  @Test
  void anExportWhoseDataIsOnItsWayForgetsTheBystander() {
    var scene = stopped(m -> m.withExport(B, new Export.Exporting(R2, 4, NONE, TreeSet.of(R1))));
    var expected = seen(scene).withExport(B, new Export.Exporting(R2, 4, NONE, NOBODY));
    assertEquals(taken(expected), scene.step(SEE));
  }

  @Test
  void anExportToARankThatHasStoppedIsCancelled() {
    var scene =
        Fixture.of("one")
            .then(new Event.AuthPin(R0, A), new Event.ExportDir(R0, A, R1))
            .published(R0, Fixture.of("one").at(R0).map().withState(R1, State.STOPPED).nextEpoch());
    assertTrue(scene.then(SEE).at(R0).exports().isEmpty());
  }

  @Test
  void aStoppedRankIgnoresTheLossOfAPeer() {
    var scene = stopped(importing(new Import.Discovering(R1, 1)));
    var map = seen(scene).map().withState(R0, State.STOPPED);
    var last =
        Fixture.of("one").with(R0, importing(new Import.Discovering(R1, 1))).published(R0, map);
    assertEquals(taken(last.at(R0).withMap(map)), last.step(SEE));
  }

  /// Returns the outcome when rank 0, which waits for rank 1 in a recovery, learns that rank 1 has
  /// stopped.
  private static Transition waits(State own, UnaryOperator<Recovery> gather, Repair... repairs) {
    var scene =
        Fixture.of("one", repairs)
            .with(
                R0,
                m ->
                    m.withMap(m.map().withState(R0, own).withState(R1, State.STOPPING))
                        .withRecovery(gather.apply(Recovery.NONE.withRecoverySet(TreeSet.of(R1)))));
    return scene
        .published(R0, scene.at(R0).map().withState(R1, State.STOPPED).nextEpoch())
        .step(SEE);
  }

  private static void goesOn(State own, Vector<Effect> effects, UnaryOperator<Recovery> gather) {
    var seed = (Transition.Taken) waits(own, gather);
    assertEquals(
        gather.apply(Recovery.NONE.withRecoverySet(TreeSet.of(R1))), seed.next().recovery());
    assertEquals(Vector.empty(), seed.effects());
    var repaired = (Transition.Taken) waits(own, gather, Repair.ForgetStopped);
    assertEquals(
        Recovery.NONE.withRejoinEnded(own == State.REJOIN).withResolveDone(own == State.RESOLVE),
        repaired.next().recovery());
    assertEquals(effects, repaired.effects());
  }

  @Test
  void aRecoveryWaitsForAStoppedRankUnlessRepaired() {
    var who = TreeSet.of(R1);
    goesOn(State.RESOLVE, ask(State.RECONNECT), r -> r.withResolveGather(who));
    goesOn(State.REJOIN, ask(State.ACTIVE), r -> r.withRejoinGather(who).withRejoinAckGather(who));
    goesOn(State.REJOIN, ask(State.ACTIVE), r -> r.withRejoinAckGather(who));
    goesOn(State.ACTIVE, Vector.empty(), r -> r.withResolveGather(who));
  }

  private static Vector<Effect> ask(State state) {
    return Vector.of(new Effect.Ask(state));
  }

  @Test
  void theRepairKeepsWaitingForRanksThatHaveNotStopped() {
    var both = TreeSet.of(R1, R2);
    for (var state : Vector.of(State.RESOLVE, State.REJOIN)) {
      var repaired =
          (Transition.Taken)
              waits(
                  state,
                  r -> r.withResolveGather(both).withRejoinGather(both),
                  Repair.ForgetStopped);
      var recovery = repaired.next().recovery();
      assertEquals(TreeSet.of(R2), recovery.resolveGather());
      assertEquals(TreeSet.of(R2), recovery.rejoinGather());
      assertEquals(Vector.empty(), repaired.effects());
    }
  }
}
