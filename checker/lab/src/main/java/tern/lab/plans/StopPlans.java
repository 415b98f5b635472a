package tern.lab.plans;

import static tern.lab.cluster.LabCluster.NONE;
import static tern.lab.cluster.LabCluster.WATCH;
import static tern.lab.plans.Delay.delivery;
import static tern.lab.plans.Delay.grant;
import static tern.lab.plans.Recipes.exportUntil;
import static tern.lab.plans.Recipes.hangs;
import static tern.lab.plans.Recipes.killsEachStandby;
import static tern.lab.plans.Recipes.releaseInControl;
import static tern.lab.plans.Recipes.retire;
import static tern.lab.plans.Recipes.symptomIf;
import static tern.lab.plans.Recipes.waitsForResolve;
import static tern.lab.relay.MessageType.BEACON_RESOLVE;
import static tern.lab.relay.MessageType.BEACON_STOPPED;
import static tern.lab.relay.MessageType.DISCOVER;
import static tern.lab.relay.MessageType.DISCOVER_REPLY;
import static tern.lab.relay.MessageType.EXPORT_ACK;
import static tern.lab.relay.MessageType.EXPORT_DISCOVER;
import static tern.lab.relay.MessageType.EXPORT_FINISH;
import static tern.lab.relay.MessageType.LOCK;
import static tern.lab.relay.MessageType.PEER_REQUEST;

import java.util.List;
import java.util.Optional;
import tern.lab.cluster.LabCluster;

/// Plans in which a rank stops during a migration, a look-up or a recovery.
final class StopPlans {
  /// The lines in which a read-only rank refuses an export's auth pin, or its prep.
  private static final String REFUSES_EXPORT = "server +read-only FS|locks, failing.* /a/ ";

  private static final String FORCED =
      "The command force_readonly makes the rank read-only, not a failed write.";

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
        Plan.of("kept-pin", StopPlans::keptPin)
            .order(
                "A stopping rank's export takes an auth pin on a locked ancestor at rank 0, which sees the stop before the release of that pin.")
            .control("The release arrives first.")
            .delays(delivery("HandleExportRequestFinish", PEER_REQUEST, 2, 0).leftPending()),
        Plan.of("stopped-in-recovery", StopPlans::stoppedInRecovery)
            .order("Rank 1 finishes its stop while rank 0 replays its journal.")
            .control("Rank 1 has stopped before rank 0 fails.")
            .delays(grant(BEACON_STOPPED, 1), grant(BEACON_RESOLVE, 0)),
        Plan.of("stopped-owner", StopPlans::stoppedOwner)
            .order(
                "A rename looks up a directory, and learns its owner only when that rank has stopped.")
            .control("The rename learns the owner before the stop.")
            .delays(delivery(DISCOVER_REPLY, 0, 1)),
        Plan.of("readonly-stop", StopPlans::readonlyStop)
            .order("A read-only rank that owns a subtree is told to stop.")
            .control("The rank is not read-only.")
            .otherMeans(FORCED),
        Plan.of("readonly-importer", StopPlans::readonlyImporter)
            .order("Rank 1 owns a subtree, and is told to stop while rank 0 is read-only.")
            .control("Rank 0 is not read-only.")
            .otherMeans(
                FORCED
                    + " Rank 0 refuses each export at its auth pin on /a, before the prep that it refuses in the trace."));
  }

  private static Optional<String> aloneInDoubt(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 0, "/a/f");
    ceph.mds("a").move("/a", 1);
    retire(ceph, "b");
    var ack = ceph.hold("a", "b", EXPORT_ACK);
    ceph.set("max_mds", 1);
    ack.await();
    if (ceph.isControl()) {
      ack.release();
      ceph.awaitState(1, NONE);
      ceph.settle();
    }
    ceph.kill("a");
    ack.release();
    ceph.awaitState(1, NONE);
    return killsEachStandby(ceph, 0, name -> ceph.abortsIn(name, "rejoin_send_rejoins"));
  }

  private static Optional<String> stoppedWithImport(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 0, "/a/f");
    var lookUp = exportUntil(ceph, "a", 1, ceph.hold("b", "a", DISCOVER));
    releaseInControl(ceph, lookUp);
    ceph.set("max_mds", 1);
    return ceph.abortsIn("b", "shutdown_pass");
  }

  private static Optional<String> declinedEntry(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 0, "/a/f", "/b/f");
    ceph.mds("a").move("/b", 2);
    var lateMessage = ceph.isControl() ? EXPORT_DISCOVER : DISCOVER_REPLY;
    var late = exportUntil(ceph, "a", 2, ceph.hold("a", "c", lateMessage));
    // Without its journal, rank 2 cannot give /b back, so it keeps stopping.
    var journal = ceph.holdAll("c", "osd");
    ceph.set("max_mds", 2);
    ceph.awaitState(2, "stopping");
    ceph.mds("c").awaitMap();
    late.release();
    ceph.mds("c").awaitLog("not active, send NACK");
    ceph.settle();
    journal.release();
    return ceph.abortsIn("c", "shutdown_pass");
  }

  /// Stops the highest rank, which has `/a`. Rank 0 sees the stop before the end of the export.
  private static void stopBeforeFinish(LabCluster ceph, String exporter, int rank) {
    ceph.mds("a").move("/a", rank);
    retire(ceph, exporter);
    var finish = ceph.hold(exporter, "a", EXPORT_FINISH);
    ceph.set("max_mds", rank);
    finish.await();
    releaseInControl(ceph, finish);
    ceph.awaitState(rank, NONE);
    ceph.mds("a").awaitMap();
    finish.release();
  }

  private static Optional<String> stoppedExporter(LabCluster ceph) {
    ceph.configure("mds_freeze_tree_timeout", 2);
    ceph.start(/* ranks= */ 2, /* clients= */ 1, "/a/f");
    ceph.client("c1").call("chdir", "/a");
    stopBeforeFinish(ceph, "b", 1);
    var create = ceph.client("c1").begin("create", "new");
    return hangs(
        ceph,
        create::isDone,
        () ->
            ceph.mds("a")
                .subtree("/a")
                .filter(it -> it.path("auth_second").asInt() >= 0)
                .isPresent(),
        "/a keeps two authorities, one of which has stopped; a create in it waits");
  }

  private static Optional<String> stoppedExporterRecovery(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 0, "/a/f");
    stopBeforeFinish(ceph, "c", 2);
    ceph.replace(1);
    return ceph.abortsIn("a", "disambiguate_my_imports");
  }

  private static Optional<String> keptPin(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 1, "/a/b/f");
    ceph.mds("a").move("/a", 1);
    ceph.mds("b").move("/a/b", 2);
    retire(ceph, "c");
    // An export pins the dentry of an ancestor only if it is locked, as it is during this rmdir.
    ceph.client("c1").stat("/a");
    ceph.pass(1);
    var locking = ceph.hold("b", "a", LOCK);
    ceph.client("c1").begin("rmdir", "/a");
    locking.await();
    var unpin = ceph.hold("c", "a", PEER_REQUEST, /* skip= */ 1);
    ceph.set("max_mds", 2);
    boolean pinned = ceph.within(WATCH, () -> ceph.mds("a").hasRequestOf(2));
    locking.release();
    if (pinned) {
      unpin.await();
      releaseInControl(ceph, unpin);
    }
    ceph.awaitState(2, NONE);
    ceph.mds("a").awaitMap();
    unpin.release();
    return symptomIf(
        !ceph.within(WATCH, () -> !ceph.mds("a").hasRequestOf(2)),
        "rank 0 keeps the request of the stopped rank 2, and its auth pin");
  }

  private static Optional<String> stoppedInRecovery(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 0, "/a/f");
    retire(ceph, "b");
    var stopped = ceph.hold("b", "mon", BEACON_STOPPED);
    ceph.set("max_mds", 1);
    stopped.await();
    if (ceph.isControl()) {
      stopped.release();
      ceph.awaitState(1, NONE);
      return waitsForResolve(ceph, ceph.replace(0), 0);
    }
    var replayed = ceph.hold("c", "mon", BEACON_RESOLVE);
    var successor = ceph.replace(0);
    replayed.await();
    stopped.release();
    ceph.awaitState(1, NONE);
    replayed.release();
    return waitsForResolve(ceph, successor, 0);
  }

  private static Optional<String> stoppedOwner(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 1, "/a/f", "/b/f");
    ceph.mds("a").move("/a", 2);
    ceph.mds("a").move("/b", 1);
    retire(ceph, "c");
    // The first reply has the inode of /a, and the second names the owner of its contents.
    var hint = ceph.hold("a", "b", DISCOVER_REPLY, /* skip= */ 1);
    var rename = ceph.client("c1").begin("rename", "/a/f", "/b/g");
    hint.await();
    releaseInControl(ceph, hint);
    ceph.set("max_mds", 2);
    ceph.awaitState(2, NONE);
    ceph.mds("b").awaitMap();
    hint.release();
    return hangs(
        ceph,
        rename::isDone,
        () -> ceph.mds("b").hasLogged("mds.2 not up, dropping discover"),
        "rank 1 waits for the stopped rank 2 to answer a look-up, so a rename does not end");
  }

  /// Tells rank 1, which owns `/a`, to stop. Except in the control, a daemon is read-only by then.
  private static void stopWithReadOnly(LabCluster ceph, String daemon) {
    ceph.start(/* ranks= */ 2, /* clients= */ 0, "/a/f");
    ceph.mds("a").move("/a", 1);
    if (!ceph.isControl()) {
      ceph.mds(daemon).forceReadOnly();
    }
    ceph.set("max_mds", 1);
    ceph.until("the stop of rank 1", () -> !ceph.state(1).equals("active"));
  }

  private static Optional<String> readonlyStop(LabCluster ceph) {
    stopWithReadOnly(ceph, "b");
    return hangs(
        ceph,
        () -> ceph.state(1).equals(NONE),
        () -> ceph.mds("b").hasLogged("read-only FS, no exports"),
        "the read-only rank 1 does not export /a, and stays in the state stopping");
  }

  private static Optional<String> readonlyImporter(LabCluster ceph) {
    stopWithReadOnly(ceph, "a");
    return hangs(
        ceph,
        () -> ceph.state(1).equals(NONE),
        () -> ceph.mds("a").log(REFUSES_EXPORT).size() > 1,
        "the read-only rank 0 refuses each export of /a, so rank 1 stays in the state stopping");
  }
}
