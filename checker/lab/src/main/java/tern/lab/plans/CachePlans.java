package tern.lab.plans;

import static tern.lab.plans.Delay.delivery;
import static tern.lab.plans.Delay.grant;
import static tern.lab.plans.Recipes.awaitScatterLocks;
import static tern.lab.plans.Recipes.exportUntil;
import static tern.lab.plans.Recipes.exportUntilAck;
import static tern.lab.plans.Recipes.finishReconnect;
import static tern.lab.plans.Recipes.releaseInControl;
import static tern.lab.relay.MessageType.BEACON_REJOIN;
import static tern.lab.relay.MessageType.CACHE_EXPIRE;
import static tern.lab.relay.MessageType.CACHE_REJOIN;
import static tern.lab.relay.MessageType.DISCOVER;
import static tern.lab.relay.MessageType.DISCOVER_REPLY;
import static tern.lab.relay.MessageType.EXPORT_ACK;
import static tern.lab.relay.MessageType.EXPORT_DIR;
import static tern.lab.relay.MessageType.EXPORT_DISCOVER;
import static tern.lab.relay.MessageType.EXPORT_FINISH;
import static tern.lab.relay.MessageType.EXPORT_NOTIFY;
import static tern.lab.relay.MessageType.RESOLVE;
import static tern.lab.relay.MessageType.SNAP_UPDATE;

import java.util.List;
import java.util.Optional;
import tern.lab.cluster.LabCluster;

/// Plans in which a cache expire, a look-up or the news of a snapshot meets a migration or a
/// failure.
final class CachePlans {
  private static final String NEWS_FIRST = "The bystander learns of the new owner first.";

  private CachePlans() {}

  static List<Plan> all() {
    return List.of(
        Plan.of("late-expire", ceph -> lateExpire(ceph, /* from= */ 0, /* to= */ 1))
            .order(
                "The exporter dies when its export is durable. A bystander trims the subtree before"
                    + " it learns of the new owner.")
            .control(NEWS_FIRST)
            .delays(delivery(EXPORT_NOTIFY, 1, 2).leftPending()),
        Plan.of("late-expire-missing", ceph -> lateExpire(ceph, /* from= */ 1, /* to= */ 0))
            .order(
                "The exporter dies when its export to rank 0 is durable, and keeps nothing of the"
                    + " subtree. A bystander trims it before it learns of the new owner.")
            .control(NEWS_FIRST)
            .delays(delivery(EXPORT_NOTIFY, 0, 2).leftPending()),
        Plan.of("late-expire-returned", CachePlans::lateExpireReturned)
            .order(
                "The exporter dies when its export is durable. A bystander's cache expire reaches it only after the subtree has returned.")
            .control(NEWS_FIRST)
            .delays(delivery(EXPORT_NOTIFY, 1, 2).leftPending(), delivery(CACHE_EXPIRE, 2, 0)),
        Plan.of("rejoins-twice", CachePlans::rejoinsTwice)
            .order(
                "The exporter dies when its export is durable. Another rank recovers before a bystander learns of the new owner.")
            .control(NEWS_FIRST)
            .delays(delivery(EXPORT_NOTIFY, 1, 2).leftPending())
            .otherMeans("Rank 3 is no bystander of the export."),
        Plan.of("laggy-expire", CachePlans::laggyExpire)
            .order("A laggy rank postpones a cache expire until its sender has failed.")
            .control("The rank catches up before the sender fails.")
            .otherMeans(
                "The plan holds rank 0's beacons to make it laggy; the trace has no such step."),
        Plan.of("snapshot-in-resolve", CachePlans::snapshotInResolve)
            .order(
                "The importer dies when its import is durable. A client makes a snapshot while the"
                    + " successor is in the state resolve.")
            .control("The client makes the snapshot after the recovery.")
            .delays(
                delivery(EXPORT_ACK, 1, 0).leftPending(), delivery(RESOLVE, 2, 1).leftPending()),
        Plan.of("overtaken-snapshot", CachePlans::overtakenSnapshot)
            .order("Two migrations overtake the news of a snapshot, the second to its receiver.")
            .control("The news arrives between the migrations.")
            .delays(delivery(SNAP_UPDATE, 1, 2)),
        Plan.of("asks-itself", CachePlans::asksItself)
            .order(
                "A look-up learns that its directory has migrated only when its own rank is importing that directory.")
            .control("The look-up learns this before the import.")
            .delays(delivery(DISCOVER_REPLY, 1, 2))
            .otherMeans("The look-up is that of a rename into a subdirectory that rank 2 owns."),
        Plan.of("answered-twice", CachePlans::answeredTwice)
            .order(
                "Rank 1 repeats a look-up when rank 0 reaches the state rejoin, and trims its cache between the two replies.")
            .control("Both replies arrive before the trim.")
            .delays(grant(BEACON_REJOIN, 0), delivery(DISCOVER_REPLY, 0, 1))
            .otherMeans("The look-up is that of a cancelled import from a third rank."),
        Plan.of("trimmed-before-ack", CachePlans::trimmedBeforeAck)
            .order(
                "The recovered rank 0 imports the parent of its subtree, and rank 2 begins to stop, before rank 2 gets the ack of its rejoin.")
            .control("The ack arrives before the stop.")
            .delays(delivery("HandleCacheRejoinAck", CACHE_REJOIN, 0, 2)));
  }

  /// Starts a cluster in which the exporter of `/a` dies when its export is durable, and recovers.
  /// The bystander, rank 2, does not learn of the new owner, except in the control.
  private static void recoverBeforeNews(LabCluster ceph, int ranks, int from, int to) {
    // The daemons are named in the order of their start.
    var successor = Character.toString('a' + ranks);
    var exporter = List.of("a", "b").get(from);
    var importer = List.of("a", "b").get(to);
    ceph.start(ranks, /* clients= */ 0, "/a/f", "/a/b/f");
    if (from != 0) {
      ceph.mds("a").move("/a", from);
    }
    // Rank 2 keeps a replica of /a.
    ceph.mds(exporter).move("/a/b", 2);
    ceph.mds("c").move("/a/b", from);
    ceph.mds("c").flushJournal();
    // The first notify is the warning, and the second says that the export is durable.
    var durable = ceph.hold(exporter, "c", EXPORT_NOTIFY, /* skip= */ 1);
    ceph.hold(exporter, importer, EXPORT_FINISH);
    ceph.mds(exporter).export("/a", to);
    durable.await();
    var resolve = ceph.hold(successor, importer, RESOLVE);
    var news = ceph.hold(importer, "c", EXPORT_NOTIFY);
    ceph.replace(from);
    ceph.awaitSent("c", successor, RESOLVE);
    resolve.release();
    news.await();
    releaseInControl(ceph, news);
    ceph.awaitState(from, "active");
  }

  private static Optional<String> lateExpire(LabCluster ceph, int from, int to) {
    recoverBeforeNews(ceph, /* ranks= */ 3, from, to);
    ceph.mds("c").trimCache();
    return ceph.abortsIn("d", "handle_cache_expire");
  }

  private static Optional<String> lateExpireReturned(LabCluster ceph) {
    recoverBeforeNews(ceph, /* ranks= */ 3, /* from= */ 0, /* to= */ 1);
    // Otherwise the export would wait for them.
    awaitScatterLocks(ceph);
    var expire = ceph.hold("c", "d", CACHE_EXPIRE);
    ceph.mds("c").trimCache();
    expire.await();
    ceph.pass(2);
    ceph.mds("b").move("/a", 0);
    expire.release();
    return ceph.abortsIn("d", "get_replica_nonce");
  }

  private static Optional<String> rejoinsTwice(LabCluster ceph) {
    recoverBeforeNews(ceph, /* ranks= */ 4, /* from= */ 0, /* to= */ 1);
    ceph.replace(3);
    return ceph.abortsIn("c", "rejoin_send_rejoins");
  }

  private static Optional<String> laggyExpire(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 0, "/a/f");
    // Rank 1 keeps replicas.
    ceph.mds("a").move("/a", 1);
    ceph.mds("b").move("/a", 0);
    var beacons = ceph.holdAll("a", "mon");
    ceph.mds("a").set("mds_beacon_grace", 4);
    ceph.mds("a").awaitLog("appears laggy");
    ceph.mds("b").flushJournal();
    ceph.mds("b").trimCache();
    ceph.mds("a").awaitLog("deferring cache_expire");
    if (ceph.isControl()) {
      beacons.release();
      ceph.mds("a").awaitLog("processing laggy deferred cache_expire");
    }
    ceph.kill("b");
    ceph.fail(1);
    ceph.mds("a").awaitMap();
    beacons.release();
    return ceph.diesWith("a", "is_stale_message").map(death -> death + " in is_stale_message");
  }

  private static Optional<String> snapshotInResolve(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 1, "/a/f");
    var client = ceph.client("c1");
    client.call("mkdir", "/a/b");
    client.create("/a/b/f");
    client.call("chdir", "/a/b");
    client.stat(".");
    exportUntilAck(ceph);
    var lastResolve = ceph.hold("c", "d", RESOLVE);
    ceph.replace(1);
    lastResolve.await();
    ceph.awaitSent("a", "d", RESOLVE);
    if (ceph.isControl()) {
      lastResolve.release();
      finishReconnect(ceph, ceph.mds("d"), 1);
      ceph.awaitState(1, "active");
    }
    client.begin("mkdir", ".snap/s");
    return ceph.abortsIn("d", "handle_snap_update");
  }

  private static Optional<String> overtakenSnapshot(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 1, "/a/b/f");
    ceph.mds("a").move("/a", 1);
    var news = ceph.hold("b", "c", SNAP_UPDATE);
    ceph.client("c1").call("mkdir", "/a/b/.snap/s");
    news.await();
    ceph.mds("b").move("/a", 0);
    releaseInControl(ceph, news);
    ceph.mds("a").move("/a", 2);
    news.release();
    return ceph.abortsIn("c", "handle_snap_update");
  }

  private static Optional<String> asksItself(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 1, "/a/f", "/a/b/f");
    ceph.mds("a").move("/a", 1);
    ceph.mds("b").move("/a/b", 2);
    ceph.client("c1").stat("/a/b/f");
    var lookUp = ceph.hold("c", "b", DISCOVER);
    ceph.client("c1").begin("rename", "/a/f", "/a/b/g");
    lookUp.await();
    // The look-up arrives when /a is frozen, so it is answered after the export.
    var warning = exportUntil(ceph, "b", 0, ceph.hold("b", "c", EXPORT_NOTIFY));
    var reply = ceph.hold("b", "c", DISCOVER_REPLY);
    lookUp.release();
    warning.release();
    reply.await();
    releaseInControl(ceph, reply);
    var subtree = exportUntil(ceph, "a", 2, ceph.hold("a", "c", EXPORT_DIR));
    reply.release();
    ceph.pass(1);
    subtree.release();
    return ceph.abortsIn("c", "handle_discover");
  }

  private static Optional<String> answeredTwice(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 0, "/a/b/f", "/a/c/f");
    // Rank 1 keeps a replica of /a, from which it will look /a/b up.
    ceph.mds("a").move("/a/c", 1);
    ceph.mds("b").move("/a/c", 0);
    ceph.mds("b").flushJournal();
    ceph.mds("a").move("/a/b", 2);
    var offer = ceph.hold("c", "b", EXPORT_DISCOVER);
    ceph.mds("c").export("/a/b", 1);
    offer.await();
    // Rank 0 drops a look-up until it has asked for the state rejoin, and then defers it.
    var rejoin = ceph.hold("d", "mon", BEACON_REJOIN);
    var rank0 = ceph.replace(0);
    rejoin.await();
    ceph.settle();
    offer.release();
    rank0.awaitLog("not yet active");
    var second = ceph.hold("d", "b", DISCOVER_REPLY, /* skip= */ 1);
    rejoin.release();
    second.await();
    releaseInControl(ceph, second);
    ceph.mds("b").trimCache();
    ceph.awaitSent("b", "d", CACHE_EXPIRE);
    ceph.pass(2);
    second.release();
    return ceph.abortsIn("b", "handle_discover_reply");
  }

  private static Optional<String> trimmedBeforeAck(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 0, "/a/f", "/a/b/c/f", "/x/f");
    // Rank 2 cannot give /x back without the ack, so it keeps the root. A trimmed root would abort
    // it in the same function, even without a migration.
    ceph.mds("a").move("/x", 2);
    ceph.mds("a").move("/a", 1);
    ceph.mds("b").move("/a/b", 0);
    // Rank 2 keeps replicas of /a and /a/b.
    ceph.mds("a").move("/a/b/c", 2);
    ceph.mds("c").move("/a/b/c", 0);
    // The first message is rank 0's own rejoin, and the second is the ack.
    var ack = ceph.hold("d", "c", CACHE_REJOIN, /* skip= */ 1);
    ceph.replace(0);
    ack.await();
    ceph.awaitState(0, "active");
    ceph.settle();
    ceph.mds("b").move("/a", 0);
    releaseInControl(ceph, ack);
    ceph.set("max_mds", 2);
    ceph.mds("c").awaitLog("shutdown_pass");
    ceph.pass(2);
    ack.release();
    return ceph.abortsIn("c", "handle_cache_rejoin_ack");
  }
}
