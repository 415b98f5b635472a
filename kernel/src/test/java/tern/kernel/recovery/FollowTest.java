package tern.kernel.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.died;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Transition;
import tern.kernel.Waiter;
import tern.kernel.Waiter.On;
import tern.kernel.cache.DirAuth;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;

/// Tests how a new MDS map advances a recovery, for each step of `handle_mds_map`.
final class FollowTest {
  private static final Event.AtRank SEE = new Event.HandleMdsMap(R0, 1);
  private static final TreeSet<Rank> NOBODY = TreeSet.empty();

  /// Returns a copy in which a changed MDS map is pending at rank 0.
  private static Fixture changed(Fixture scene, UnaryOperator<MdsMap> change) {
    return scene.published(R0, change.apply(scene.at(R0).map()).nextEpoch());
  }

  private static Mds seen(Fixture scene) {
    return scene.at(R0).withMap(scene.cluster().maps().get(R0).get().head());
  }

  private static Mds with(Mds m, UnaryOperator<Recovery> change) {
    return m.withRecovery(change.apply(m.recovery()));
  }

  /// Returns a copy that waits for the resolve and rejoin messages of rank `who`.
  private static Recovery missing(Recovery r, Rank who) {
    return r.withResolveGather(TreeSet.of(who)).withRejoinGather(TreeSet.of(who));
  }

  private static Fixture knows(Fixture scene, State state) {
    return scene.with(R0, m -> m.withMap(m.map().withState(R1, state)));
  }

  @Test
  void aFailedRanksResolveAndRejoinAreAwaited() {
    var scene = changed(Fixture.of("one"), map -> map.withState(R1, State.FAILED));
    assertEquals(taken(with(seen(scene), r -> missing(r, R1))), scene.step(SEE));
  }

  @Test
  void aSecondFailureOfAPeerRestartsItsResolveAndRejoin() {
    var all = TreeSet.of(R1, R2);
    UnaryOperator<Recovery> before =
        r -> r.withRejoinSent(all).withRejoinAckSent(all).withRejoinAckGather(all);
    var one = TreeSet.of(R2);
    UnaryOperator<Recovery> after =
        r -> missing(r, R1).withRejoinSent(one).withRejoinAckSent(one).withRejoinAckGather(one);
    var scene =
        changed(
            Fixture.of("bystander").with(R0, m -> with(m, before)),
            map -> map.withState(R1, State.FAILED));
    assertEquals(taken(with(seen(scene), after)), scene.step(SEE));
    var rejoins =
        changed(
            Fixture.of("bystander")
                .with(R0, m -> with(m, before).withMap(m.map().withState(R0, State.REJOIN))),
            map -> map.withState(R1, State.FAILED));
    assertEquals(taken(with(seen(rejoins), after)), rejoins.step(SEE));
  }

  @Test
  void aFailureThatIsSeenTwiceChangesNothingTheSecondTime() {
    var failed = knows(Fixture.of("one"), State.FAILED);
    for (var state : Vector.of(State.REPLAY)) {
      var scene = changed(failed, map -> map.withInstance(R1, state));
      assertEquals(taken(with(seen(scene), r -> missing(r, R1))), scene.step(SEE));
    }
  }

  @Test
  void aFailureInMapsThatAreSkippedIsSeen() {
    var exporting = Comeback.exporter("bystander", Export.Warning.class);
    var scene = changed(exporting, map -> map.withInstance(R1, State.REPLAY));
    var after = scene.then(SEE).at(R0);
    assertTrue(after.exportOf(A) instanceof Export.Cancelling);
    assertEquals(TreeSet.of(R1), after.recovery().resolveGather());
  }

  @Test
  void aStopInMapsThatAreSkippedIsSeenByTheMigratorAlone() {
    var importing = Fixture.of("one").with(R0, m -> m.withImport(B, new Import.Discovering(R1, 1)));
    var scene = changed(importing, map -> map.withInstance(R1, State.ACTIVE));
    assertEquals(taken(seen(scene).withImports(TreeMap.empty())), scene.step(SEE));
  }

  @Test
  void theRestartOfAStoppedRankChangesOnlyTheMap() {
    var importing =
        knows(Fixture.of("one"), State.STOPPED)
            .with(R0, m -> m.withImport(B, new Import.Discovering(R1, 1)));
    var scene = changed(importing, map -> map.withInstance(R1, State.ACTIVE));
    assertEquals(taken(seen(scene)), scene.step(SEE));
  }

  @Test
  void aPeerThatIsFirstSeenInRejoinAbortsTheRank() {
    assertEquals(
        died(Assertion.HandleMdsMapIncarnation),
        changed(Fixture.of("one"), map -> map.withInstance(R1, State.REJOIN)).step(SEE));
    assertEquals(
        died(Assertion.HandleMdsMapJoined),
        changed(knows(Fixture.of("one"), State.FAILED), map -> map.withInstance(R1, State.REJOIN))
            .step(SEE));
  }

  @Test
  void aPeerWhoseRestartIsFirstSeenAsStoppingAbortsTheRankUnlessRepaired() {
    UnaryOperator<MdsMap> stopsAgain = map -> map.withInstance(R1, State.STOPPING);
    assertEquals(
        died(Assertion.HandleMdsMapJoined),
        changed(knows(Fixture.of("one"), State.STOPPED), stopsAgain).step(SEE));
    var scene = changed(knows(Fixture.of("one", Repair.AcceptStopping), State.STOPPED), stopsAgain);
    assertEquals(taken(seen(scene)), scene.step(SEE));
  }

  @Test
  void aRankThatSkipsItsActiveMapAbortsUnlessItBecomesActiveFirst() {
    var retry = new Context.RetryDiscoverPath(ROOT, A);
    UnaryOperator<Mds> rejoins =
        m ->
            m.withMap(m.map().withState(R0, State.REJOIN))
                .withWaiting(Vector.of(new Waiter(On.Active, TreeSet.of(ROOT), retry)));
    UnaryOperator<MdsMap> stops = map -> map.withState(R0, State.STOPPING);
    assertEquals(
        died(Assertion.HandleMdsMapStopping),
        changed(Fixture.of("one").with(R0, rejoins), stops).step(SEE));
    var repaired = changed(Fixture.of("one", Repair.PassThroughActive).with(R0, rejoins), stops);
    assertEquals(Vector.of(retry), repaired.then(SEE).at(R0).contexts());
  }

  @Test
  void aReplayingRankOnlyStoresTheMap() {
    var replaying = Comeback.booted(Fixture.of("one"), R0);
    var scene =
        changed(replaying, map -> map.withInstance(R1, State.REPLAY).withState(R1, State.RESOLVE));
    assertEquals(taken(seen(scene)), scene.step(SEE));
  }

  @Test
  void aRankThatStartsDoesNotNoticeAFailure() {
    var starting =
        Fixture.of("one").with(R0, m -> m.withMap(m.map().withState(R0, State.STARTING)));
    var scene =
        changed(starting, map -> map.withState(R0, State.STARTING).withState(R1, State.FAILED));
    assertEquals(taken(seen(scene)), scene.step(SEE));
  }

  @Test
  void aResolvingRankWaitsForAllPeersAndClaimsItsSubtrees() {
    var replaying = Comeback.booted(Fixture.of("bound"), R0);
    var scene = changed(replaying, map -> map.withState(R0, State.RESOLVE));
    var epoch = seen(scene).map().epoch();
    var message =
        new Message.MMDSResolve(epoch, 2, 1, TreeMap.of(ROOT, TreeSet.of(B)), TreeMap.empty());
    assertEquals(
        taken(
            with(seen(scene), r -> r.withResolveGather(TreeSet.of(R1, R2))),
            Fixture.send(R1, message),
            Fixture.send(R2, message)),
        scene.step(SEE));
  }

  @Test
  void aSurvivorSendsItsClaimsToResolvingRanks() {
    var scene = changed(Fixture.of("bound"), map -> map.withInstance(R2, State.RESOLVE));
    var message =
        new Message.MMDSResolve(2, 1, 2, TreeMap.of(ROOT, TreeSet.of(B)), TreeMap.empty());
    assertEquals(
        taken(
            with(seen(scene), r -> missing(r, R2).withRecoverySet(TreeSet.of(R1, R2))),
            Fixture.send(R2, message)),
        scene.step(SEE));
  }

  @Test
  void adjacentOwnedSubtreesAreOneClaimBoundedByThoseOfOtherRanks() {
    var nested =
        Fixture.of("enclosing")
            .with(
                R0,
                m ->
                    m.withDirfrag(B, f -> f.withDirAuth(DirAuth.sole(R0)))
                        .withDirfrag(Fixture.C, f -> f.withDirAuth(DirAuth.sole(R1))));
    var scene = changed(nested, map -> map.withInstance(R1, State.RESOLVE));
    var resolve = (Message.MMDSResolve) scene.then(SEE).channel(R0, R1).last();
    assertEquals(TreeMap.of(ROOT, TreeSet.of(Fixture.C)), resolve.subtrees());
  }

  @Test
  void aRunningMigrationDelaysTheResolves() {
    var exporting = Comeback.exporter("bystander", Export.Exporting.class);
    var scene = changed(exporting, map -> map.withInstance(R1, State.RESOLVE));
    var waiting = scene.then(SEE);
    assertTrue(waiting.at(R0).recovery().resolvesPending());
    assertEquals(exporting.channel(R0, R1), waiting.channel(R0, R1));
    var ack = new Message.MExportDirNotifyAck(A, 1, DirAuth.sole(R0));
    var heard = Comeback.hears(waiting, new Event.HandleExportNotifyAck(R0, R2), ack);
    var after = (Transition.Taken) heard;
    assertFalse(after.next().recovery().resolvesPending());
    assertTrue(after.next().exports().isEmpty());
    assertEquals(1, after.effects().size());
  }

  @Test
  void noResolveIsSentWhileARankReplays() {
    var scene =
        changed(
            Fixture.of("bystander"),
            map -> map.withInstance(R1, State.RESOLVE).withInstance(R2, State.REPLAY));
    var after = scene.then(SEE);
    assertEquals(Vector.empty(), after.channel(R0, R1));
    assertEquals(TreeSet.of(R1, R2), after.at(R0).recovery().resolveGather());
  }

  @Test
  void resolvesAreSentAgainToANewIncarnation() {
    var resolving =
        knows(Fixture.of("one"), State.RESOLVE).with(R0, m -> m.withMap(m.map().nextEpoch()));
    var again = changed(resolving, map -> map.withInstance(R1, State.RESOLVE));
    assertEquals(1, again.then(SEE).channel(R0, R1).size());
    var same = changed(resolving, UnaryOperator.identity());
    assertEquals(Vector.empty(), same.then(SEE).channel(R0, R1));
  }

  @Test
  void rejoinsWaitForTheLastResolve() {
    var resolving =
        knows(Fixture.of("one"), State.RESOLVE)
            .with(
                R0,
                m ->
                    with(
                        m,
                        r -> r.withRecoverySet(TreeSet.of(R1)).withResolveGather(TreeSet.of(R1))));
    var scene = changed(resolving, map -> map.withState(R1, State.REJOIN));
    assertEquals(taken(with(seen(scene), r -> r.withRejoinsPending(true))), scene.step(SEE));
    var spoken = resolving.with(R0, m -> with(m, r -> r.withResolveGather(NOBODY)));
    var after = changed(spoken, map -> map.withState(R1, State.REJOIN)).then(SEE);
    assertEquals(TreeSet.of(R1), after.at(R0).recovery().rejoinSent());
    assertEquals(
        new Message.MMDSCacheRejoin(2, 1, 1, /* strong= */ true, TreeMap.empty()),
        after.channel(R0, R1).last());
  }

  @Test
  void aRejoiningRankWaitsForAllPeers() {
    var resolving =
        Fixture.of("one")
            .with(
                R0,
                m ->
                    with(
                        m.withMap(m.map().withState(R0, State.RESOLVE)),
                        r ->
                            r.withRecoverySet(TreeSet.of(R1)).withRejoinAckGather(TreeSet.of(R2))));
    var scene = changed(resolving, map -> map.withState(R0, State.REJOIN));
    var after = scene.then(SEE).at(R0).recovery();
    assertEquals(TreeSet.of(R1), after.rejoinGather());
    assertEquals(TreeSet.of(R1), after.rejoinAckGather());
  }

  /// Returns the requests after rank 0 has entered resolve. Rank 1 is in the state `first` when
  /// rank 0 replays, and in the state `then` afterwards.
  private static TreeMap<Rank, State> askedInResolve(State first, State then, Repair repair) {
    var scene = Fixture.of("one", repair);
    var map = scene.cluster().monitor().map().withState(R1, first);
    var booted = Comeback.booted(scene.standing(map), R0);
    var next = booted.standing(booted.cluster().monitor().map().withState(R1, then));
    return next.then(new Event.PublishWanted(R0), SEE).cluster().monitor().asked();
  }

  @Test
  void aResolveWithAStartingRankEndsOnlyWithItsRepair() {
    var starting = State.STARTING;
    assertEquals(TreeMap.empty(), askedInResolve(starting, starting, Repair.HoldStarting));
    assertEquals(
        TreeMap.of(R0, State.RECONNECT),
        askedInResolve(starting, starting, Repair.FinishEmptyResolve));
  }

  @Test
  void aRankThatHasStoppedDuringReplayIsForgottenOnEnteringResolve() {
    assertEquals(
        TreeMap.of(R0, State.RECONNECT),
        askedInResolve(State.STOPPING, State.STOPPED, Repair.ForgetStopped));
  }

  @Test
  void aRankThatIsAloneHasRejoinedAtOnce() {
    var map = Fixture.of("one").cluster().monitor().map().withState(R1, State.STOPPED);
    var alone = Comeback.booted(Fixture.of("one").standing(map), R0);
    var after = alone.then(new Event.PublishWanted(R0), SEE, new Event.PublishWanted(R0), SEE);
    assertEquals(TreeMap.of(R0, State.ACTIVE), after.cluster().monitor().asked());
  }

  @Test
  void becomingActiveWakesTheWaitingRequests() {
    var context =
        new Context.RetryDiscover(
            R1, new Message.MDiscover(1, 1, 2, A, /* wantsBaseDir= */ true, Dir.NONE));
    var scene =
        changed(
            Fixture.of("one")
                .with(
                    R0,
                    m ->
                        m.withMap(m.map().withState(R0, State.REJOIN))
                            .withWaiting(
                                Vector.of(new Waiter(On.Active, TreeSet.of(ROOT), context)))),
            map -> map.withState(R0, State.ACTIVE));
    assertEquals(
        taken(seen(scene).withWaiting(Vector.empty()).withContexts(Vector.of(context))),
        scene.step(SEE));
  }

  @Test
  void aRecoveryRestoresTheOwnershipBeforeTheFailure() {
    for (var r : Vector.of(R0, R1, R2)) {
      var after = Comeback.failed(Fixture.of("bound"), r).rest();
      assertEquals(State.ACTIVE, after.at(r).state());
      assertEquals(2, after.at(r).incarnation());
      for (var m : after.cluster().mds().values()) {
        assertEquals(Fixture.of("bound").at(m.rank()).durable(), m.durable());
        assertTrue(after.cluster().isWhole());
      }
    }
  }
}
