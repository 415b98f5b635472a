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
import tern.kernel.Dir;
import tern.kernel.Effect;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Transition;
import tern.kernel.cache.DirAuth;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;

final class HandleResolveTest {
  private static final TreeMap<Dir, TreeSet<Dir>> NOTHING = TreeMap.empty();
  private static final TreeMap<Dir, TreeSet<Dir>> ALL = TreeMap.of(ROOT, TreeSet.empty());
  private static final TreeMap<Dir, TreeSet<Dir>> ALL_BUT_A = TreeMap.of(ROOT, TreeSet.of(A));

  /// Returns a scene in which the importer has acknowledged the data, and the exporter has crashed
  /// and is in resolve.
  private static Fixture doubtful(String shape, Repair... repairs) {
    var acking = Comeback.importer(shape, Import.Acking.class, repairs);
    return Comeback.sees(Comeback.resolving(acking, R0), R1);
  }

  /// Returns the outcome when the importer receives the exporter's resolve message.
  private static Transition hears(
      Fixture scene, TreeMap<Dir, TreeSet<Dir>> subtrees, TreeMap<Dir, TreeSet<Dir>> ambiguous) {
    return hears(scene, R1, R0, new Message.MMDSResolve(subtrees, ambiguous));
  }

  private static Transition hears(Fixture scene, Rank r, Rank from, Message message) {
    return Comeback.hears(scene, new Event.HandleResolve(r, from), message);
  }

  private static Mds after(Transition transition) {
    return ((Transition.Taken) transition).next();
  }

  private static Vector<Message> sent(Transition transition) {
    return ((Transition.Taken) transition)
        .effects()
        .flatMap(
            e -> e instanceof Effect.Send(_, var message) ? Vector.of(message) : Vector.empty());
  }

  @Test
  void anImportThatTheExporterClaimsIsReversed() {
    var scene = doubtful("bystander");
    assertEquals(TreeMap.of(A, TreeSet.empty()), scene.at(R1).ambiguousImports());
    var after = after(hears(scene, ALL, NOTHING));
    assertEquals(new Import.Aborting(R0, 1, TreeSet.empty(), TreeSet.of(R2)), after.importOf(A));
    assertFalse(after.dirfrag(A).auth());
    assertEquals(NOTHING, after.ambiguousImports());
    assertEquals(
        new Entry.EImportFinish(A, TreeSet.empty(), /* success= */ false), after.journal().last());
  }

  @Test
  void theSessionsOfAReversedImportStayMarkedUnlessRepaired() {
    assertEquals(1, after(hears(doubtful("bystander"), ALL, NOTHING)).importing());
    var repaired = doubtful("bystander", Repair.ReleaseSessions);
    assertEquals(0, after(hears(repaired, ALL, NOTHING)).importing());
  }

  @Test
  void anImportThatTheExporterDoesNotClaimSucceeds() {
    for (var claim : Vector.of(NOTHING, ALL_BUT_A, TreeMap.of(B, TreeSet.<Dir>empty()))) {
      var result = hears(doubtful("bystander"), claim, NOTHING);
      var after = after(result);
      assertEquals(TreeMap.empty(), after.imports());
      assertEquals(DirAuth.sole(R1), after.dirfrag(A).dirAuth());
      assertEquals(NOTHING, after.ambiguousImports());
      assertEquals(
          new Entry.EImportFinish(A, TreeSet.empty(), /* success= */ true), after.journal().last());
      var news = (Message.MExportDirNotify) sent(result).head();
      assertEquals(DirAuth.sole(R1), news.newAuth());
      assertFalse(news.wantsAck());
    }
  }

  @Test
  void pendingResolvesAreSentWhenTheImportEnds() {
    var scene =
        doubtful("one")
            .with(
                R1,
                m ->
                    m.withRecovery(
                        m.recovery().withSnapTable(SnapTable.SYNCED).withResolvesPending(true)));
    var result = hears(scene, ALL_BUT_A, NOTHING);
    assertFalse(after(result).recovery().resolvesPending());
    assertEquals(
        Vector.of(
            new Message.MMDSResolve(
                scene.at(R1).map().epoch(), 1, 2, TreeMap.of(A, TreeSet.empty()), NOTHING)),
        sent(result));
  }

  @Test
  void anImportFromAnotherRankGoesOnWaiting() {
    var scene =
        doubtful("bystander")
            .with(R1, m -> m.withRecovery(m.recovery().withResolveGather(TreeSet.of(R0, R2))));
    var after = after(hears(scene, R1, R2, new Message.MMDSResolve(NOTHING, NOTHING)));
    assertEquals(scene.at(R1).imports(), after.imports());
    assertEquals(scene.at(R1).ambiguousImports(), after.ambiguousImports());
    assertEquals(TreeSet.of(R0), after.recovery().resolveGather());
  }

  @Test
  void anAmbiguousImportInAnotherPhaseOrWithoutItsRootAborts() {
    UnaryOperator<Mds> phase =
        m -> m.withImport(A, new Import.Finishing(R0, 1, TreeSet.empty(), TreeSet.empty()));
    assertEquals(
        died(Assertion.HandleResolveState),
        hears(doubtful("one").with(R1, phase), NOTHING, NOTHING));
    assertEquals(
        died(Assertion.HandleResolveDir),
        hears(doubtful("one").with(R1, m -> m.withCache(m.cache().remove(A))), NOTHING, NOTHING));
  }

  @Test
  void aSurvivorWithAnAmbiguousImportAfterTheLastResolveAborts() {
    var scene = doubtful("one").with(R1, m -> m.withImports(TreeMap.empty()));
    assertEquals(died(Assertion.DisambiguateMyImports), hears(scene, NOTHING, NOTHING));
  }

  @Test
  void aClaimAppliesOnlyToCachedDirfrags() {
    var scene = Comeback.sees(Comeback.resolving(Fixture.of("bystander"), R0), R2);
    var claim = TreeMap.of(A, TreeSet.of(B), B, TreeSet.<Dir>empty());
    var after = after(hears(scene, R2, R0, new Message.MMDSResolve(claim, NOTHING)));
    assertEquals(scene.at(R2).cache(), after.cache());
    var other = after(hears(scene, R2, R1, new Message.MMDSResolve(claim, NOTHING)));
    assertEquals(DirAuth.sole(R1), other.dirfrag(A).dirAuth());
  }

  @Test
  void theSendersAmbiguousImportsAreRecorded() {
    var scene = Comeback.sees(Comeback.resolving(Fixture.of("one"), R0), R1);
    var unknown = TreeMap.of(A, TreeSet.of(B));
    assertEquals(
        TreeMap.of(R0, unknown),
        after(hears(scene, NOTHING, unknown)).recovery().otherAmbiguousImports());
    assertEquals(
        TreeMap.empty(), after(hears(scene, NOTHING, NOTHING)).recovery().otherAmbiguousImports());
  }

  @Test
  void aReplayingRankIgnoresAResolve() {
    var scene = Comeback.booted(Fixture.of("one"), R0);
    assertEquals(taken(scene.at(R0)), hears(scene, R0, R1, new Message.MMDSResolve(ALL, NOTHING)));
  }

  /// Returns a scene in which rank 1 is in resolve with an ambiguous import of /a, and waits for
  /// the other ranks.
  private static Fixture resolving(String shape) {
    var scene = Comeback.resolving(Comeback.importer(shape, Import.Acking.class), R1);
    return Comeback.sees(scene, R1);
  }

  @Test
  void aResolvingRankWaitsForTheResolvesOfAllPeers() {
    var scene = resolving("bystander");
    assertEquals(TreeSet.of(R0, R2), scene.at(R1).recovery().resolveGather());
    var after = after(hears(scene, ALL_BUT_A, NOTHING));
    assertEquals(TreeSet.of(R2), after.recovery().resolveGather());
    assertEquals(TreeMap.of(A, TreeSet.empty()), after.ambiguousImports());
  }

  @Test
  void anUnclaimedAmbiguousImportSucceeds() {
    var result = hears(resolving("one"), ALL_BUT_A, NOTHING);
    var after = after(result);
    assertEquals(DirAuth.sole(R1), after.dirfrag(A).dirAuth());
    assertTrue(after.dirfrag(A).auth());
    assertEquals(NOTHING, after.ambiguousImports());
    assertEquals(
        Vector.of(new Entry.EImportFinish(A, TreeSet.empty(), /* success= */ true)),
        after.journal());
    assertEquals(
        Vector.of(
            new Effect.Ask(State.RECONNECT),
            new Effect.Send(R0, new Message.MMDSTableQuery(4, 2, 1))),
        ((Transition.Taken) result).effects());
  }

  @Test
  void anAmbiguousImportThatAPeerClaimsFailsAndIsTrimmed() {
    var after = after(hears(resolving("one"), ALL, NOTHING));
    assertEquals(TreeMap.empty(), after.cache());
    assertEquals(TreeSet.of(ROOT), TreeSet.ofAll(after.inodes().keySet()));
    assertEquals(
        Vector.of(new Entry.EImportFinish(A, TreeSet.empty(), /* success= */ false)),
        after.journal());
  }

  @Test
  void aPeersAmbiguousImportSucceedsIfItIsUnclaimed() {
    var scene = Comeback.sees(Comeback.resolving(Fixture.of("one"), R0), R0);
    var unclaimed = scene.with(R0, m -> m.withDirfrag(A, f -> f.withDirAuth(DirAuth.UNDEF)));
    var message = new Message.MMDSResolve(NOTHING, TreeMap.of(A, TreeSet.of(B)));
    var after = after(hears(unclaimed, R0, R1, message));
    assertEquals(DirAuth.sole(R1), after.dirfrag(A).dirAuth());
    assertFalse(after.dirfrag(A).auth());
    var claimed = after(hears(scene, R0, R1, message));
    assertEquals(DirAuth.INHERIT, claimed.dirfrag(A).dirAuth());
    assertTrue(claimed.dirfrag(A).auth());
  }

  @Test
  void anUncachedAmbiguousImportAbortsAfterTheLastResolve() {
    var gone = resolving("one").with(R1, m -> m.withCache(m.cache().remove(A)));
    assertEquals(died(Assertion.DisambiguateMyImportsDir), hears(gone, NOTHING, NOTHING));
  }

  @Test
  void aLostImportThatStillNamesThisRankAborts() {
    var half =
        resolving("one").with(R1, m -> m.withDirfrag(A, f -> f.withDirAuth(new DirAuth(R1, R0))));
    assertEquals(died(Assertion.DisambiguateMyImportsOwner), hears(half, NOTHING, NOTHING));
  }

  @Test
  void anAmbiguousAuthorityAfterTheLastResolveAborts() {
    var half =
        resolving("one")
            .with(R1, m -> m.withDirfrag(ROOT, f -> f.withDirAuth(new DirAuth(R0, R1))));
    assertEquals(died(Assertion.DisambiguateMyImportsAmbiguous), hears(half, NOTHING, NOTHING));
  }

  @Test
  void pendingRejoinsAreSentAfterTheLastResolve() {
    var scene =
        doubtful("one")
            .with(
                R1,
                m ->
                    m.withImports(TreeMap.empty())
                        .withAmbiguousImports(NOTHING)
                        .withMap(m.map().withState(R0, State.REJOIN))
                        .withRecovery(m.recovery().withRejoinsPending(true)));
    var result = hears(scene, TreeMap.of(ROOT, TreeSet.empty()), NOTHING);
    assertTrue(sent(result).last() instanceof Message.MMDSCacheRejoin);
    assertFalse(after(result).recovery().rejoinsPending());
  }
}
