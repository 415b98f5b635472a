package tern.lab.plans;

import static tern.lab.plans.Delay.delivery;
import static tern.lab.plans.Delay.journal;
import static tern.lab.plans.Recipes.awaitScatterLocks;
import static tern.lab.plans.Recipes.exportUntil;
import static tern.lab.plans.Recipes.releaseInControl;
import static tern.lab.plans.Recipes.replaceTogether;
import static tern.lab.relay.MessageType.EXPORT_CANCEL;
import static tern.lab.relay.MessageType.EXPORT_DISCOVER;
import static tern.lab.relay.MessageType.EXPORT_FINISH;
import static tern.lab.relay.MessageType.EXPORT_NOTIFY_ACK;
import static tern.lab.relay.MessageType.EXPORT_PREP;
import static tern.lab.relay.MessageType.EXPORT_PREP_ACK;
import static tern.lab.relay.MessageType.LOCK;
import static tern.lab.relay.MessageType.RESOLVE;

import java.util.List;
import java.util.Optional;
import tern.lab.cluster.HoldHandle;
import tern.lab.cluster.LabCluster;

/// Plans in which `/a/b` migrates while a rank has yet to finish an import of `/a`.
final class NestedPlans {
  private NestedPlans() {}

  static List<Plan> all() {
    return List.of(
        Plan.of("late-prep", NestedPlans::latePrep)
            .order(
                "A stop cancels an export. Its prep arrives while the importer imports a nested subtree from a third rank.")
            .control("The prep and the cancel arrive before the nested subtree migrates.")
            .delays(delivery(EXPORT_PREP, 0, 1)),
        Plan.of("late-cancel", NestedPlans::lateCancel)
            .order(
                "A stop cancels an export after its prep. The cancel arrives while the importer imports a nested subtree from a third rank.")
            .control("The cancel arrives before the nested subtree migrates.")
            .delays(delivery(EXPORT_CANCEL, 0, 1)),
        Plan.of("unsettled-bound", NestedPlans::unsettledBound)
            .order(
                "An importer dies, and its successor keeps the subtree. Before that is durable, it begins to export a nested subtree, and dies together with that subtree's importer.")
            .control("The same ranks fail, but the end of the first import is durable in time.")
            .delays(journal("JournalSafe", 1).leftPending()));
  }

  private static Optional<String> latePrep(LabCluster ceph) {
    startWithReplicaOfInode(ceph);
    scatterFileLock(ceph);
    var prep = exportUntil(ceph, "a", 1, ceph.hold("a", "b", EXPORT_PREP));
    overtakeByNestedExport(ceph, prep);
    return ceph.abortsIn("b", "verify_subtree_bounds");
  }

  private static Optional<String> lateCancel(LabCluster ceph) {
    startWithReplicaOfInode(ceph);
    scatterFileLock(ceph);
    exportUntil(ceph, "a", 1, ceph.hold("b", "a", EXPORT_PREP_ACK));
    overtakeByNestedExport(ceph, ceph.hold("a", "b", EXPORT_CANCEL));
    return ceph.abortsIn("b", "import_remove_pins");
  }

  /// Starts four ranks, of which rank 2 has `/a`. Rank 1 has a replica of the inode `/a/b`, so it
  /// need not look it up, but none of the dirfrag, so it is no bystander when `/a/b` migrates.
  private static void startWithReplicaOfInode(LabCluster ceph) {
    ceph.start(/* ranks= */ 4, /* clients= */ 1, "/a/b/f", "/x/full/f");
    ceph.mds("a").move("/a", 2);
    ceph.mds("a").move("/x", 1);
    var client = ceph.client("c1");
    // Rank 1 looks up the source before it refuses to replace a directory that is not empty.
    var _ = client.begin("rename", "/a/b", "/x/full").error();
    // A create scatters the nest lock of /a/b, as its exports will need.
    client.create("/a/b/g");
    client.call("unmount");
    awaitScatterLocks(ceph);
  }

  /// Moves `/a` to rank 0 with the file lock of `/a/b` scattered. Otherwise an export of `/a/b`
  /// would first have to scatter it, with a message that waits behind the late one.
  ///
  /// An export of `/a/b` scatters the lock, and is cancelled because `/a` has begun to freeze. Rank
  /// 2 would undo that after the thaw, but rank 0 keeps the state that it imports.
  private static void scatterFileLock(LabCluster ceph) {
    var ack = ceph.hold("b", "c", LOCK);
    ceph.mds("c").export("/a/b", 1);
    ack.await();
    ceph.mds("c").export("/a", 0);
    ceph.awaitSent("c", "a", EXPORT_DISCOVER);
    ack.release();
    ceph.mds("c").awaitLog("export_finish ");
    ceph.pass(1);
  }

  /// Cancels the export of `/a` by a stop, and moves `/a/b` to rank 2. Releases the late message
  /// when rank 1 has prepared to import `/a/b` from there.
  private static void overtakeByNestedExport(LabCluster ceph, HoldHandle late) {
    ceph.set("max_mds", 3);
    ceph.awaitSent("a", "b", EXPORT_CANCEL);
    ceph.settle();
    releaseInControl(ceph, late);
    ceph.mds("a").move("/a/b", 2);
    var prepared = ceph.hold("b", "c", EXPORT_PREP_ACK);
    ceph.mds("c").export("/a/b", 1);
    prepared.await();
    late.release();
  }

  private static Optional<String> unsettledBound(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 1, "/a/b/c/f");
    // A subtree of its own below /a/b keeps rank 0 a bystander of the second export.
    ceph.client("c1").call("pin", "/a/b/c", 0);
    ceph.client("c1").call("unmount");
    ceph.until("the pinned subtree", () -> ceph.mds("a").owns("/a/b/c"));
    exportUntil(ceph, "a", 1, ceph.hold("a", "b", EXPORT_FINISH));
    var resolve = ceph.hold("a", "d", RESOLVE);
    ceph.replace(1);
    resolve.await();
    ceph.settle();
    var journal = ceph.holdAll("d", "osd");
    resolve.release();
    ceph.awaitState(1, "active");
    journal.await();
    releaseInControl(ceph, journal);
    ceph.settle();
    var warned = ceph.hold("a", "d", EXPORT_NOTIFY_ACK);
    ceph.mds("d").export("/a/b", 2);
    warned.await();
    replaceTogether(ceph, 1, 2);
    return ceph.abortsIn("a", "rejoin_send_rejoins");
  }
}
