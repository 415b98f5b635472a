package tern.kernel.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.C2;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Context;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Waiter;
import tern.kernel.Waiter.On;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shapes;
import tern.kernel.exporting.Export;
import tern.kernel.journal.Entry;

/// Tests the release of a cap by its client.
final class CapReleasesTest {
  private static final Call.CapRelease MESSAGE = new Call.CapRelease(A, 1, 1);
  private static final Event.AtRank RELEASE = new Event.HandleCapRelease(R1, C1);

  private static Fixture given(Call.CapRelease message) {
    return Fixture.of("clientGather").says(C1, R1, message);
  }

  private static Mds without(Mds m) {
    return m.withSessionMap(m.sessionMap().withCaps(A, TreeMap.empty()));
  }

  @Test
  void handleCapReleaseForgetsTheCap() {
    var scene = given(MESSAGE);
    assertEquals(taken(without(scene.at(R1))), scene.step(RELEASE));
  }

  @Test
  void aReleaseWithAnotherIdOrSequenceNumberOrWithoutACapIsIgnored() {
    for (var message : Vector.of(new Call.CapRelease(A, 2, 1), new Call.CapRelease(A, 1, 2))) {
      assertEquals(taken(given(message).at(R1)), given(message).step(RELEASE));
    }
    var none = given(MESSAGE).with(R1, CapReleasesTest::without);
    assertEquals(taken(none.at(R1)), none.step(RELEASE));
    var gone = given(MESSAGE).with(R1, m -> m.withCache(m.cache().remove(A)));
    assertEquals(taken(gone.at(R1)), gone.step(RELEASE));
  }

  /// Returns a scene in which rank 0 has recovered with the client's cap, and the client has
  /// released that cap. The release has seq 0.
  private static Fixture releasedAfterRecovery() {
    var budget = Budget.NONE.with(Kind.TRIMS, 1).with(Kind.FAILURES, 1).with(Kind.STANDBYS, 1);
    var model = Model.of(Shapes.named("client"), budget, TreeSet.empty());
    return new Fixture(model, Cluster.initial(model))
        .then(new Event.Halt(R0))
        .rest()
        .then(new Event.ClientReleaseCap(C1, A));
  }

  @Test
  void aReleaseThatCrossesAGrantEndsTheCap() {
    var granted = releasedAfterRecovery().then(new Event.ReissueCaps(R0));
    assertEquals(taken(without(granted.at(R0))), granted.step(new Event.HandleCapRelease(R0, C1)));
  }

  @Test
  void aReleaseThatCrossesAnImportMessageIsIgnored() {
    for (var cap : Vector.of(new Cap(1, 1, 1, false), new Cap(1, 2, 0, false))) {
      var scene =
          releasedAfterRecovery()
              .with(R0, m -> m.withSessionMap(m.sessionMap().withCaps(A, TreeMap.of(C1, cap))));
      assertEquals(taken(scene.at(R0)), scene.step(new Event.HandleCapRelease(R0, C1)));
    }
    var gathered = given(new Call.CapRelease(A, 1, 0));
    assertEquals(taken(gathered.at(R1)), gathered.step(RELEASE));
  }

  @Test
  void delayCapReleaseLetsTheAnswerToAFlushOvertake() {
    var ack = new Call.FlushMsgAck(0);
    var scene =
        Fixture.allowing(Kind.TRIMS, "clientGather").says(C1, R1, MESSAGE).says(C1, R1, ack);
    var delayed = scene.then(new Event.DelayCapRelease(R1, C1));
    assertEquals(Vector.of(ack, MESSAGE), delayed.line(C1, R1).up());
    assertEquals(scene.at(R1), delayed.at(R1));
    assertEquals(scene.cluster().budget().trims() - 1, delayed.cluster().budget().trims());
  }

  private static Mds waiting(Mds m) {
    var retry = new Context.RetryCapRelease(C1, MESSAGE);
    return m.withWaiting(Vector.of(new Waiter(On.Unfreeze, TreeSet.of(A), retry)));
  }

  @Test
  void aReleaseInAFrozenSubtreeWaitsForTheUnfreeze() {
    var frozen = given(MESSAGE).with(R1, m -> m.withDirfrag(A, f -> f.withFreeze(A, true)));
    assertEquals(taken(waiting(frozen.at(R1))), frozen.step(RELEASE));
  }

  @Test
  void aReleaseInAFreezingSubtreeWaitsUnlessTheFileIsPinned() {
    var freezing = given(MESSAGE).with(R1, m -> m.withDirfrag(A, f -> f.withFreeze(A, false)));
    assertEquals(taken(waiting(freezing.at(R1))), freezing.step(RELEASE));
    var pin = new Entry.ESessions(A, new Rank(0), TreeMap.empty(), TreeMap.empty());
    var pinned = freezing.with(R1, m -> m.withJournal(Vector.of(pin)));
    assertEquals(taken(without(pinned.at(R1))), pinned.step(RELEASE));
  }

  @Test
  void withTheRepairAReleaseWaitsOnlyOnceTheDataAreSent() {
    var frozen =
        Fixture.of("clientGather", Repair.ReleaseBeforeExport)
            .says(C1, R1, MESSAGE)
            .with(R1, m -> m.withDirfrag(A, f -> f.withFreeze(A, true)));
    var warning = new Export.Warning(R0, 1, TreeSet.empty(), TreeSet.empty(), TreeSet.empty());
    var unsent = frozen.with(R1, m -> m.withExport(A, warning));
    assertEquals(taken(without(unsent.at(R1))), unsent.step(RELEASE));
    var exporting = new Export.Exporting(R0, 1, TreeSet.empty(), TreeSet.empty());
    var sent = frozen.with(R1, m -> m.withExport(A, exporting));
    assertEquals(taken(waiting(sent.at(R1))), sent.step(RELEASE));
  }

  @Test
  void retryCapReleaseRemovesTheCapAfterTheUnfreeze() {
    var retry = new Context.RetryCapRelease(C1, MESSAGE);
    var scene = Fixture.of("clientGather").with(R1, m -> m.withContexts(Vector.of(retry)));
    assertEquals(
        taken(without(scene.at(R1).withContexts(Vector.empty()))),
        scene.step(new Event.RetryCapRelease(R1)));
  }

  @Test
  void aClientReleasesTheCapThatAnImportReplaces() {
    var scene =
        Fixture.of("clientsGather")
            .then(new Event.GatherCaps(R0, A), new Event.HandleGatherCaps(R1, R0))
            .then(new Event.HandleExportCaps(R0, R1), new Event.LoggedImportCaps(R0))
            .then(new Event.ClientHandleCaps(C2, R0));
    assertEquals(Vector.of(new Call.CapRelease(A, 2, 1)), scene.line(C2, R1).up());
    assertEquals(TreeSet.of(R0), scene.at(C2).caps().get(A).get().keySet());
  }
}
