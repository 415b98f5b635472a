package tern.kernel.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.cache.Authority.region;
import static tern.kernel.cache.Freezing.freezeTree;
import static tern.kernel.cache.Freezing.unfreezeTree;

import io.vavr.collection.TreeSet;
import java.util.function.UnaryOperator;
import net.jqwik.api.Assume;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.domains.Domain;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Step;
import tern.kernel.Waiter.On;
import tern.kernel.journal.Durable;
import tern.kernel.journal.Entry;
import tern.kernel.journal.Replay;

/// Compares each fast path with the spec's version, which handles one dirfrag at a time.
@PropertyDefaults(edgeCases = EdgeCasesMode.NONE, tries = 300)
@Domain(World.Domain.class)
final class FastPathsProperties {
  private static TreeSet<Dir> names(World w) {
    return region(w.tree(), w.mds(), w.d());
  }

  private static Region entries(World w) {
    return Region.of(w.tree(), w.mds(), w.d());
  }

  /// Adds a waiter at each of the world's chosen dirfrags, of which there may be none.
  private static Step waiting(World w, Step t, On on) {
    return t.foldDown(
        w.some(), (x, d) -> x.waitFor(on, TreeSet.of(d), new Context.RetryRequest(d, d)));
  }

  @Property
  void aRegionListsTheSameDirfragsInOrderAsThePlainVersion(@ForAll World w) {
    assertEquals(names(w).toList(), entries(w).entries().map(entry -> entry._1));
    assertEquals(w.mds().cache().filterKeys(names(w)::contains), entries(w).toMap(f -> f));
  }

  @Property
  void isInSubtreeAgreesWithTheRegion(@ForAll World w) {
    var root = Authority.subtreeRoot(w.tree(), w.mds(), w.d());
    assertEquals(
        region(w.tree(), w.mds(), root),
        w.held()
            .add(new Dir("/absent"))
            .filter(x -> FastPaths.isInSubtree(w.tree(), w.mds(), root, x)));
  }

  @Property
  void changeAllEqualsChangingEachDirfrag(@ForAll World w) {
    var m = w.some().foldLeft(w.mds(), (x, d) -> x.withDirfrag(d, f -> f.addAuthPins(1)));
    UnaryOperator<Dirfrag> change = f -> f.withNonce(f.authPins() + 7);
    assertEquals(
        names(w).foldLeft(m, (x, d) -> x.withDirfrag(d, change)),
        FastPaths.changeAll(m, Region.of(w.tree(), m, w.d()), change));
  }

  @Property
  void handOverGivesTheSameUnfreezeAsThePlainVersion(@ForAll World w) {
    Assume.that(w.mds().dirfrag(w.d()).auth());
    var t = waiting(w, freezeTree(w.begin(), w.d()), On.Unfreeze);
    var plain = t.foldDown(names(w), (x, d) -> x.with(m -> m.withDirfrag(d, f -> f.handedOver(1))));
    var fast = t.with(m -> FastPaths.handOver(m, Region.of(w.tree(), m, w.d()), w.d(), 1));
    assertEquals(unfreezeTree(plain, w.d()), unfreezeTree(fast, w.d()));
  }

  @Property
  void wakeEqualsWakingEachDirfrag(@ForAll World w) {
    var t = waiting(w, w.begin(), On.Unfreeze);
    assertEquals(
        t.foldDown(names(w), (x, d) -> x.wake(On.Unfreeze, d)),
        FastPaths.wake(t, On.Unfreeze, entries(w)));
  }

  @Property
  void deferToUnfreezeEqualsDeferringEachDirfrag(@ForAll World w) {
    var t = waiting(w, w.begin(), On.SingleAuth);
    assertEquals(
        t.foldDown(names(w), Step::deferToUnfreeze),
        FastPaths.deferToUnfreeze(t, entries(w).toMap(f -> f)));
  }

  @Property
  void addInodesInEqualsAddingEachInode(@ForAll World w) {
    Mds m = w.mds().withInodes(w.mds().inodes().removeAll(w.some()));
    var inodes = names(w).flatMap(w.tree()::childrenOf);
    assertEquals(
        Step.begin(w.rules(), m).foldDown(inodes, Discovery::addReplicaInode).mds(),
        FastPaths.addInodesIn(w.tree(), m, entries(w).toMap(f -> f)));
  }

  /// [Replay] collects the dirfrags that stay if an export takes most of the tree.
  @Property
  void replayOfAnExportRemovesExactlyTheExportedDirfrags(@ForAll World w) {
    var tree = w.tree();
    var bounds = w.some().remove(w.d()).filter(b -> tree.isWithin(b, w.d()));
    var before = w.mds().durably();
    var left =
        before
            .standing()
            .rejectKeys(x -> tree.isWithin(x, w.d()) && !bounds.exists(b -> tree.isWithin(x, b)));
    assertEquals(
        new Durable(left, before.imports(), null),
        Replay.replay(tree, before, new Entry.EExport(w.d(), bounds)));
  }
}
