package tern.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.C;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.disabled;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.MdsMap.State;
import tern.kernel.cache.Freezing;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.importing.Import;
import tern.kernel.session.Call;
import tern.kernel.session.Session;

/// Tests each step in which Reef differs from Nautilus, under both.
final class ReefTest {
  private static final Event.AtRank EXPORT = new Event.ExportDir(R0, A, R1);
  private static final Event EXPORT_INNERMOST = new Event.ExportDir(R0, C, R1);

  private static TreeSet<Dir> exported(Fixture scene) {
    return TreeSet.ofAll(scene.at(R0).exports().keySet());
  }

  private static Session.State session(Fixture scene, Rank r) {
    return scene.at(r).sessionMap().sessions().get(C1).get().state();
  }

  @Test
  void aSubtreeFreezesBelowAnAncestorThatIsFreezing() {
    var outer = Fixture.of("sandwiched").then(EXPORT);
    assertEquals(TreeSet.of(A), exported(outer.then(EXPORT_INNERMOST)));
    var both = outer.onReef().then(EXPORT_INNERMOST);
    assertEquals(TreeSet.of(A, C), exported(both).filter(d -> Freezing.isFreezing(both.at(R0), d)));
    assertTrue(both.rest().at(R1).dirfrag(A).auth() && both.rest().at(R1).dirfrag(C).auth());
  }

  @Test
  void theRecoverySetOmitsARankThatStoppedDuringTheReplay() {
    var replaying =
        Fixture.of("one")
            .then(new Event.PublishStopping(R1))
            .until(R1, Mds::askedToStop)
            .then(new Event.Halt(R0), new Event.PublishFailed(R0), new Event.PublishReplay(R0))
            .then(new Event.BootStart(R0, 1), new Event.HandleMdsMap(R1, 2))
            .then(new Event.PublishStopped(R1));
    assertEquals(TreeSet.of(R1), replaying.rest().at(R0).recovery().resolveGather());
    assertEquals(TreeSet.empty(), replaying.onReef().rest().at(R0).recovery().resolveGather());
  }

  @Test
  void anExportWaitsForTheLockOfABoundWithoutItsPins() {
    var locked = Fixture.of("bound").then(new Event.TakeLock(R0, B));
    assertEquals(TreeSet.of(Dir.ROOT, A), locked.then(EXPORT).at(R0).exportOf(A).pins());
    var waiting = locked.onReef().then(EXPORT).at(R0);
    assertEquals(TreeSet.empty(), waiting.exportOf(A).pins());
    assertTrue(waiting.waits(Waiter.On.Lock, B));
  }

  @Test
  void anExportAsksNoOtherRankToPinAnAncestor() {
    var locked =
        Fixture.of("sandwiched").then(new Event.TakeLock(R0, A), new Event.TakeLock(R0, B));
    var waiting = locked.onReef().then(EXPORT_INNERMOST);
    assertTrue(waiting.at(R0).waits(Waiter.On.Lock, B), "the nearest ancestor comes first");
    var apart = Fixture.of("apart").then(new Event.TakeLock(Fixture.R2, A));
    var inner = new Event.ExportDir(Fixture.R2, B, R0);
    assertEquals(1, apart.then(inner).channel(Fixture.R2, R0).size());
    assertEquals(Vector.empty(), apart.onReef().then(inner).channel(Fixture.R2, R0));
  }

  @Test
  void anExportInAFreezeIsCancelledBeforeItWaitsForItsCommit() {
    var woken =
        Fixture.of("enclosingBound")
            .then(EXPORT, new Event.ExportDir(R0, B, R1), new Event.PublishTarget(R0, R1))
            .then(new Event.HandleMdsMap(R0, 1), new Event.DispatchExportDir(R0));
    var again = new Event.DispatchExportDir(R0);
    assertEquals(TreeSet.of(A, B), exported(woken.then(again)));
    assertEquals(TreeSet.of(A), exported(woken.onReef().then(again)));
  }

  @Test
  void anImporterAsksForItsInodeAlthoughAnotherLookUpWaitsForIt() {
    var handle = new Event.HandleExportDiscover(R1, R0);
    var waiting = Fixture.of("nested").then(new Event.ExportDir(R0, B, R1), EXPORT, handle);
    assertEquals(1, waiting.then(handle).channel(R1, R0).size());
    assertEquals(2, waiting.onReef().then(handle).channel(R1, R0).size());
  }

  @Test
  void anEmptyDirectoryIsExportedInSpiteOfItsExportPin() {
    var export = new Event.ExportDir(R0, B, R1);
    var refused = Fixture.of("pinned").step(export);
    assertTrue(refused instanceof Transition.Disabled);
    assertEquals(refused, Fixture.of("pinned").onReef().step(export));
    var empty = Fixture.of("pinned").then(new Event.EmptyDir(R0, B));
    assertEquals(refused, empty.step(export));
    assertEquals(TreeSet.of(B), exported(empty.onReef().then(export)));
  }

  @Test
  void aMessageToAStartingRankIsHeldBackAndGoesToItsSuccessor() {
    var scene = Fixture.of("one").onReef();
    var rules = scene.model().rules();
    var starting = rules.firstMap().withInstance(R1, State.STARTING).nextEpoch();
    var cancel = new Message.MExportDirCancel(A, 1);
    var sender = scene.at(R0).withMap(starting);
    assertEquals(1, Step.begin(rules.withReef(false), sender).send(R1, cancel).effects().size());
    var held = Step.begin(rules, sender).send(R1, cancel);
    assertEquals(Vector.empty(), held.effects());
    var see = new Event.HandleMdsMap(R0, 1);
    var failed = starting.withState(R1, State.FAILED).nextEpoch();
    var waiting = scene.with(R0, _ -> held.mds()).published(R0, failed).then(see);
    assertEquals(TreeMap.of(R1, Vector.of(cancel)), waiting.at(R0).recovery().deferred());
    var resolving = failed.withInstance(R1, State.RESOLVE).nextEpoch();
    var sent = waiting.published(R0, resolving).then(see);
    assertEquals(cancel.stamped(resolving.epoch(), 1, 3), sent.channel(R0, R1).last());
    assertEquals(TreeMap.empty(), sent.at(R0).recovery().deferred());
  }

  @Test
  void aDeniedClientKeepsItsSession() {
    var late = Fixture.of("client").says(C1, R0, new Call.ClientReconnect(TreeMap.empty()));
    var deny = new Event.HandleClientReconnect(R0, C1);
    assertEquals(Session.State.KILLING, session(late.then(deny), R0));
    var denied = late.onReef().then(deny);
    assertEquals(Session.State.OPEN, session(denied, R0));
    assertEquals(Vector.of(new Call.SessionClose()), denied.line(C1, R0).down());
  }

  @Test
  void aRequestToOpenAnOpenSessionIsAnsweredWithTheCountOfCapMessages() {
    var asked = Fixture.of("client").then(EXPORT).rest().says(C1, R1, new Call.RequestOpen());
    var handle = new Event.HandleClientSession(R1, C1);
    assertEquals(Vector.empty(), asked.then(handle).line(C1, R1).down());
    assertEquals(
        Vector.of(new Call.SessionOpen(1)), asked.onReef().then(handle).line(C1, R1).down());
  }

  @Test
  void aNewSessionTakesOverTheCountOfCapMessages() {
    var opening =
        Fixture.allowing(Budget.Kind.UNMOUNTS, "clientRace").then(new Event.ClientConnect(C1, R1));
    var hear = new Event.ClientHandleSession(C1, R1);
    var open = opening.tells(R1, C1, new Call.SessionOpen(2)).then(hear);
    assertEquals(2, open.at(C1).pushes().get(R1).get());
    assertEquals(open.at(C1), open.tells(R1, C1, new Call.SessionOpen(3)).then(hear).at(C1));
  }

  @Test
  void handleOsdMapKillsASessionThatAnImportHadSpared() {
    var spared =
        Fixture.allowing(Budget.Kind.BLACKLISTS, "client")
            .then(EXPORT)
            .until(R1, m -> m.imports().get(A).exists(Import.Acking.class::isInstance))
            .then(new Event.BlacklistClient(C1), new Event.ApplyBlacklist(R1, C1));
    var map = new Event.HandleOsdMap(R1);
    assertEquals(disabled("Spared(mds[r]) # {}"), spared.onReef().step(map));
    assertEquals(disabled("Reef"), spared.rest().step(map));
    assertEquals(Session.State.OPEN, session(spared.onReef().rest(), R1), "no map need come");
    assertEquals(Session.State.KILLING, session(spared.rest().onReef().then(map), R1));
  }

  @Test
  void unmountTimeoutEndsAnUnmountAndLeavesTheSession() {
    var mounted = Fixture.allowing(Budget.Kind.UNMOUNTS, "client");
    var timeout = new Event.UnmountTimeout(C1);
    assertFalse(mounted.cluster().enabled(mounted.onReef().model()).contains(timeout));
    var unmounting = mounted.then(new Event.ClientUnmount(C1));
    assertEquals(
        new Cluster.Outcome.Disabled("Reef"),
        unmounting.cluster().apply(unmounting.model(), timeout));
    var over = unmounting.onReef().then(timeout);
    assertTrue(over.at(C1).gone());
    assertEquals(Session.State.OPEN, session(over, R0));
  }
}
