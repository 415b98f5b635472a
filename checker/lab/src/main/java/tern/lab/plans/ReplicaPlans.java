package tern.lab.plans;

import static tern.lab.cluster.LabCluster.NONE;
import static tern.lab.plans.Delay.delivery;
import static tern.lab.plans.Recipes.awaitScatterLocks;
import static tern.lab.plans.Recipes.exportUntil;
import static tern.lab.plans.Recipes.hangs;
import static tern.lab.plans.Recipes.releaseInControl;
import static tern.lab.plans.Recipes.trimNow;
import static tern.lab.relay.MessageType.CACHE_EXPIRE;
import static tern.lab.relay.MessageType.EXPORT_ACK;
import static tern.lab.relay.MessageType.EXPORT_PREP_ACK;

import java.util.List;
import java.util.Optional;
import tern.lab.cluster.LabCluster;

/// Plans in which an owner keeps listing a replica that has gone, and then waits for its holder.
final class ReplicaPlans {
  private ReplicaPlans() {}

  static List<Plan> all() {
    return List.of(
        Plan.of("warned-stopped", ReplicaPlans::warnedStopped)
            .order("A stopping rank's last cache expires are lost, so the next export warns it.")
            .control("The cache expires arrive before the rank has stopped.")
            .delays(delivery(CACHE_EXPIRE, 2, 1).leftPending()),
        Plan.of("stopped-replica", ReplicaPlans::stoppedReplica)
            .order(
                "A stopping rank's last cache expires are lost. Then a client changes an inode that the rank had replicated.")
            .control("The cache expires arrive before the rank has stopped.")
            .otherMeans(
                "The plan has three ranks, and the replica comes from a finished migration."),
        Plan.of("restarted-replica", ReplicaPlans::restartedReplica)
            .order(
                "A stopping rank's last cache expires are lost, and the rank starts again. Then a client changes an inode that the rank had replicated.")
            .control("The cache expires arrive before the rank has stopped.")
            .otherMeans(
                "The plan has three ranks, and the replica comes from a finished migration."),
        Plan.of("silent-trim", ReplicaPlans::silentTrim)
            .order(
                "An importer trims its cache after the prep, and the stop of a third rank cancels the export. Then a client changes a trimmed inode.")
            .control("The importer trims its cache after the cancel.")
            .delays(delivery(EXPORT_PREP_ACK, 1, 0)),
        Plan.of("nested-expire", ReplicaPlans::nestedExpire)
            .order(
                "Rank 2 trims a subtree and its parent. The subtree's cache expire reaches rank 1 only when that rank has merged the two, and sent them to rank 0. Then a client changes a trimmed inode.")
            .control("The cache expire arrives before the migrations.")
            .delays(delivery(CACHE_EXPIRE, 2, 1)));
  }

  /// Stops rank 2, which has replicas in rank 1's subtree `/a`. Rank 1 sees the stop before the
  /// cache expires for them.
  private static void stopBeforeExpires(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 1, "/a/f", "/a/b/f");
    ceph.client("c1").call("chdir", "/a");
    ceph.mds("a").move("/a", 1);
    // Rank 2 keeps a replica of /a.
    ceph.mds("b").move("/a/b", 2);
    ceph.mds("c").move("/a/b", 1);
    // Otherwise the export would wait for them.
    awaitScatterLocks(ceph);
    var expires = ceph.hold("c", "b", CACHE_EXPIRE);
    ceph.set("max_mds", 2);
    expires.await();
    releaseInControl(ceph, expires);
    ceph.awaitState(2, NONE);
    ceph.settle();
    expires.release();
  }

  private static Optional<String> stoppedReplica(LabCluster ceph) {
    stopBeforeExpires(ceph);
    var chmod = ceph.client("c1").begin("chmod", "b");
    return hangs(
        ceph,
        chmod::isDone,
        () -> ceph.mds("b").hasLogged("mds.2 not up, dropping lock"),
        "a lock on /a/b waits for the stopped rank 2, so a chmod does not end");
  }

  private static Optional<String> warnedStopped(LabCluster ceph) {
    ceph.configure("mds_freeze_tree_timeout", 2);
    stopBeforeExpires(ceph);
    ceph.mds("b").export("/a", 0);
    ceph.pass(2);
    var create = ceph.client("c1").begin("create", "new");
    return hangs(
        ceph,
        create::isDone,
        () -> ceph.mds("b").hasLogged("mds.2 not up, dropping export_notify"),
        "the exporter warns the stopped rank 2, and /a stays frozen; a create in it waits");
  }

  private static Optional<String> restartedReplica(LabCluster ceph) {
    stopBeforeExpires(ceph);
    ceph.set("max_mds", 3);
    ceph.awaitState(2, "active");
    ceph.settle();
    return ignoresLock(ceph, 2, "b");
  }

  private static Optional<String> silentTrim(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 1, "/a/f", "/a/b/f");
    ceph.client("c1").call("chdir", "/a");
    // Rank 1 keeps a replica of /a/b.
    ceph.mds("a").move("/a/b", 1);
    ceph.mds("b").move("/a/b", 0);
    ceph.mds("b").flushJournal();
    var prepared = exportUntil(ceph, "a", 1, ceph.hold("b", "a", EXPORT_PREP_ACK));
    if (!ceph.isControl()) {
      trimNow(ceph, "b");
    }
    ceph.set("max_mds", 2);
    ceph.awaitState(2, NONE);
    ceph.mds("b").awaitLog("handle_export_cancel");
    prepared.release();
    if (ceph.isControl()) {
      trimNow(ceph, "b");
    }
    ceph.settle();
    return ignoresLock(ceph, 1, "b");
  }

  private static Optional<String> nestedExpire(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 1, "/a/f", "/a/b/f");
    ceph.client("c1").call("chdir", "/a");
    ceph.mds("a").move("/a/b", 2);
    // An exporter trims the subtree at once, but keeps its ancestors.
    var expire = ceph.hold("c", "b", CACHE_EXPIRE);
    ceph.mds("c").move("/a/b", 1);
    expire.await();
    ceph.mds("c").flushJournal();
    trimNow(ceph, "c");
    ceph.mds("a").awaitLog("inode expire on .* /a/ .* from mds.2");
    releaseInControl(ceph, expire);
    ceph.mds("a").move("/a", 1);
    var ack = exportUntil(ceph, "b", 0, ceph.hold("a", "b", EXPORT_ACK));
    expire.release();
    ceph.pass(1);
    ack.release();
    ceph.settle();
    return ignoresLock(ceph, 2, "b/f");
  }

  /// Returns the symptom if a chmod hangs, because a rank ignores the lock on an inode that it
  /// lacks.
  ///
  /// @param path the inode's path from `/a`, which is the working directory of `c1`
  private static Optional<String> ignoresLock(LabCluster ceph, int rank, String path) {
    var chmod = ceph.client("c1").begin("chmod", path);
    return hangs(
        ceph,
        chmod::isDone,
        () -> ceph.holder(rank).hasLogged("don't have object .* must have trimmed"),
        "a lock on /a/%s waits for rank %s, which has no replica, so a chmod does not end"
            .formatted(path, rank));
  }
}
