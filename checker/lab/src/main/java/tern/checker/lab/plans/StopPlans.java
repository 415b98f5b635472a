package tern.checker.lab.plans;

import static tern.checker.lab.cluster.LabCluster.NONE;
import static tern.checker.lab.cluster.LabCluster.WATCH;
import static tern.checker.lab.plans.Delay.delivery;
import static tern.checker.lab.plans.Delay.grant;
import static tern.checker.lab.plans.Recipes.exportUntil;
import static tern.checker.lab.plans.Recipes.hangs;
import static tern.checker.lab.plans.Recipes.killsEachStandby;
import static tern.checker.lab.plans.Recipes.releaseInControl;
import static tern.checker.lab.plans.Recipes.retire;
import static tern.checker.lab.plans.Recipes.symptomIf;
import static tern.checker.lab.plans.Recipes.waitsForResolve;
import static tern.checker.lab.relay.MessageType.BEACON_RESOLVE;
import static tern.checker.lab.relay.MessageType.BEACON_STOPPED;
import static tern.checker.lab.relay.MessageType.CACHE_EXPIRE;
import static tern.checker.lab.relay.MessageType.DISCOVER;
import static tern.checker.lab.relay.MessageType.DISCOVER_REPLY;
import static tern.checker.lab.relay.MessageType.EXPORT_ACK;
import static tern.checker.lab.relay.MessageType.EXPORT_DISCOVER;
import static tern.checker.lab.relay.MessageType.EXPORT_FINISH;
import static tern.checker.lab.relay.MessageType.LOCK;
import static tern.checker.lab.relay.MessageType.PEER_REQUEST;

import java.util.List;
import java.util.Optional;
import tern.checker.lab.cluster.LabCluster;

/// Plans in which a rank stops during a migration or a recovery.
final class StopPlans {
  private StopPlans() {}

  static List<Plan> all() {
    return List.of(
        Plan.of("alone-in-doubt", StopPlans::aloneInDoubt)
            .order(
                "Rank 0 dies during its import from the stopping rank 1, and then recovers alone.")
            .control("Rank 0 dies after the import has finished.")
            .delays(delivery(EXPORT_ACK, 0, 1)),
        Plan.of("stopped-with-import", StopPlans::stoppedWithImport)
            .order("A rank stops while it looks up the directory that it is to import.")
            .control("The look-up is answered before the stop.")
            .delays(delivery(DISCOVER, 1, 0).leftPending()),
        Plan.of("declined-entry", StopPlans::declinedEntry)
            .order("An importer's look-up ends when it is stopping, so it declines the import.")
            .control("The discover arrives only when the importer is stopping.")
            .delays(delivery(DISCOVER_REPLY, 0, 2)),
        Plan.of("stopped-exporter", StopPlans::stoppedExporter)
            .order("The importer sees the exporter stop before the export's last message arrives.")
            .control("That message arrives first.")
            .delays(delivery(EXPORT_FINISH, 1, 0).leftPending()),
        Plan.of("stopped-exporter-recovery", StopPlans::stoppedExporterRecovery)
            .order(
                "The importer sees the exporter stop before the export's last message arrives. Then"
                    + " a third rank recovers.")
            .control("That message arrives first.")
            .delays(delivery(EXPORT_FINISH, 2, 0).leftPending()),
        Plan.of("warned-stopped", StopPlans::warnedStopped)
            .order("A stopping rank's last cache expires are lost, so the next export warns it.")
            .control("The cache expires arrive before the rank has stopped.")
            .delays(delivery(CACHE_EXPIRE, 2, 1).leftPending()),
        Plan.of("stopped-replica", StopPlans::stoppedReplica)
            .order(
                "A stopping rank's last cache expires are lost. Then a client changes an inode that the rank had replicated.")
            .control("The cache expires arrive before the rank has stopped.")
            .otherMeans(
                "The plan has three ranks, and the replica comes from a finished migration."),
        Plan.of("kept-pin", StopPlans::keptPin)
            .order(
                "A stopping rank's export takes an auth pin on a locked ancestor at rank 0, which sees the stop before the release of that pin.")
            .control("The release arrives first.")
            .delays(delivery("HandleExportRequestFinish", PEER_REQUEST, 2, 0).leftPending()),
        Plan.of("stopped-in-recovery", StopPlans::stoppedInRecovery)
            .order("Rank 1 finishes its stop while rank 0 replays its journal.")
            .control("Rank 1 has stopped before rank 0 fails.")
            .delays(grant(BEACON_STOPPED, 1), grant(BEACON_RESOLVE, 0)));
  }

  private static Optional<String> aloneInDoubt(LabCluster c) {
    c.start(2, 0, "/a/f");
    c.mds("a").move("/a", 1);
    retire(c, "b");
    var ack = c.hold("a", "b", EXPORT_ACK);
    c.set("max_mds", 1);
    ack.await();
    if (c.isControl()) {
      ack.release();
      c.awaitState(1, NONE);
      c.settle();
    }
    c.kill("a");
    ack.release();
    c.awaitState(1, NONE);
    return killsEachStandby(c, 0, name -> c.abortsIn(name, "rejoin_send_rejoins"));
  }

  private static Optional<String> stoppedWithImport(LabCluster c) {
    c.start(2, 0, "/a/f");
    var lookUp = exportUntil(c, "a", 1, "b", "a", DISCOVER);
    releaseInControl(c, lookUp);
    c.set("max_mds", 1);
    return c.abortsIn("b", "shutdown_pass");
  }

  private static Optional<String> declinedEntry(LabCluster c) {
    c.start(3, 0, "/a/f", "/b/f");
    c.mds("a").move("/b", 2);
    var late = exportUntil(c, "a", 2, "a", "c", c.isControl() ? EXPORT_DISCOVER : DISCOVER_REPLY);
    // Without its journal, rank 2 cannot give /b back, so it keeps stopping.
    var journal = c.hold("c", "osd");
    c.set("max_mds", 2);
    c.awaitState(2, "stopping");
    c.mds("c").awaitMap();
    late.release();
    c.mds("c").awaitLog("not active, send NACK");
    c.settle();
    journal.release();
    return c.abortsIn("c", "shutdown_pass");
  }

  /// Stops the highest rank, which has `/a`. Rank 0 sees the stop before the end of the export.
  private static void stopBeforeFinish(LabCluster c, String exporter, int rank) {
    c.mds("a").move("/a", rank);
    retire(c, exporter);
    var finish = c.hold(exporter, "a", EXPORT_FINISH);
    c.set("max_mds", rank);
    finish.await();
    releaseInControl(c, finish);
    c.awaitState(rank, NONE);
    c.mds("a").awaitMap();
    finish.release();
  }

  private static Optional<String> stoppedExporter(LabCluster c) {
    c.configure("mds_freeze_tree_timeout", 2);
    c.start(2, 1, "/a/f");
    c.client("c1").call("chdir", "/a");
    stopBeforeFinish(c, "b", 1);
    var create = c.client("c1").begin("create", "new");
    return hangs(
        c,
        create::isDone,
        () ->
            c.mds("a").subtree("/a").filter(it -> it.path("auth_second").asInt() >= 0).isPresent(),
        "/a keeps two authorities, one of which has stopped; a create in it waits");
  }

  private static Optional<String> stoppedExporterRecovery(LabCluster c) {
    c.start(3, 0, "/a/f");
    stopBeforeFinish(c, "c", 2);
    c.replace(1);
    return c.abortsIn("a", "disambiguate_my_imports");
  }

  /// Stops rank 2, which has replicas in rank 1's subtree `/a`. Rank 1 sees the stop before the
  /// cache expires for them.
  private static void stopBeforeExpires(LabCluster c) {
    c.start(3, 1, "/a/f", "/a/b/f");
    c.client("c1").call("chdir", "/a");
    c.mds("a").move("/a", 1);
    // Rank 2 keeps a replica of /a.
    c.mds("b").move("/a/b", 2);
    c.mds("c").move("/a/b", 1);
    // The scatter locks come to rest, or the export would wait for them.
    c.pass(12);
    var expires = c.hold("c", "b", CACHE_EXPIRE);
    c.set("max_mds", 2);
    expires.await();
    releaseInControl(c, expires);
    c.awaitState(2, NONE);
    c.settle();
    expires.release();
  }

  private static Optional<String> stoppedReplica(LabCluster c) {
    stopBeforeExpires(c);
    var chmod = c.client("c1").begin("chmod", "b");
    return hangs(
        c,
        chmod::isDone,
        () -> c.mds("b").hasLogged("mds.2 not up, dropping lock"),
        "a lock on /a/b waits for the stopped rank 2, so a chmod does not end");
  }

  private static Optional<String> warnedStopped(LabCluster c) {
    c.configure("mds_freeze_tree_timeout", 2);
    stopBeforeExpires(c);
    c.mds("b").export("/a", 0);
    c.pass(2);
    var create = c.client("c1").begin("create", "new");
    return hangs(
        c,
        create::isDone,
        () -> c.mds("b").hasLogged("mds.2 not up, dropping export_notify"),
        "the exporter warns the stopped rank 2, and /a stays frozen; a create in it waits");
  }

  private static Optional<String> keptPin(LabCluster c) {
    c.start(3, 1, "/a/b/f");
    c.mds("a").move("/a", 1);
    c.mds("b").move("/a/b", 2);
    retire(c, "c");
    // An export pins the dentry of an ancestor only if it is locked, as it is during this rmdir.
    c.client("c1").stat("/a");
    c.pass(1);
    var locking = c.hold("b", "a", LOCK);
    c.client("c1").begin("rmdir", "/a");
    locking.await();
    var unpin = c.hold("c", "a", PEER_REQUEST, 1);
    c.set("max_mds", 2);
    boolean pinned = c.within(WATCH, () -> c.mds("a").hasRequestOf(2));
    locking.release();
    if (pinned) {
      unpin.await();
      releaseInControl(c, unpin);
    }
    c.awaitState(2, NONE);
    c.mds("a").awaitMap();
    unpin.release();
    return symptomIf(
        !c.within(WATCH, () -> !c.mds("a").hasRequestOf(2)),
        "rank 0 keeps the request of the stopped rank 2, and its auth pin");
  }

  private static Optional<String> stoppedInRecovery(LabCluster c) {
    c.start(2, 0, "/a/f");
    retire(c, "b");
    var stopped = c.hold("b", "mon", BEACON_STOPPED);
    c.set("max_mds", 1);
    stopped.await();
    if (c.isControl()) {
      stopped.release();
      c.awaitState(1, NONE);
      return waitsForResolve(c, c.replace(0), 0);
    }
    var replayed = c.hold("c", "mon", BEACON_RESOLVE);
    var successor = c.replace(0);
    replayed.await();
    stopped.release();
    c.awaitState(1, NONE);
    replayed.release();
    return waitsForResolve(c, successor, 0);
  }
}
