package tern.lab.plans;

import static tern.lab.plans.Delay.delivery;
import static tern.lab.plans.Delay.grant;
import static tern.lab.plans.Delay.journal;
import static tern.lab.plans.Recipes.IMPORT_SUBMITTED;
import static tern.lab.plans.Recipes.awaitScatterLocks;
import static tern.lab.plans.Recipes.exportUntil;
import static tern.lab.plans.Recipes.killsEachStandby;
import static tern.lab.plans.Recipes.releaseInControl;
import static tern.lab.plans.Recipes.symptomIf;
import static tern.lab.plans.Recipes.waitsForResolve;
import static tern.lab.relay.MessageType.BEACON_REJOIN;
import static tern.lab.relay.MessageType.DISCOVER;
import static tern.lab.relay.MessageType.DISCOVER_REPLY;
import static tern.lab.relay.MessageType.EXPORT_ACK;
import static tern.lab.relay.MessageType.EXPORT_CANCEL;
import static tern.lab.relay.MessageType.EXPORT_DIR;
import static tern.lab.relay.MessageType.EXPORT_DISCOVER;
import static tern.lab.relay.MessageType.EXPORT_FINISH;
import static tern.lab.relay.MessageType.EXPORT_NOTIFY;
import static tern.lab.relay.MessageType.EXPORT_PREP;
import static tern.lab.relay.MessageType.EXPORT_PREP_ACK;
import static tern.lab.relay.MessageType.OSD_REPLY;

import java.util.List;
import java.util.Optional;
import tern.lab.cluster.HoldHandle;
import tern.lab.cluster.LabCluster;

/// Plans in which a rank fails during a migration, and the recovery mishandles that migration.
final class ResolvePlans {
  private ResolvePlans() {}

  static List<Plan> all() {
    return List.of(
        Plan.of("late-discover", ResolvePlans::lateDiscover)
            .order(
                "A discover arrives after the importer's resolve, and its cancel is later still.")
            .control("The cancel is right behind the discover.")
            .delays(
                delivery(EXPORT_DISCOVER, 1, 2),
                delivery(EXPORT_CANCEL, 1, 2).leftPending(),
                grant(BEACON_REJOIN, 0)),
        Plan.of("unsent-resolve", ResolvePlans::unsentResolve)
            .order("An importer postpones its resolve, and a cancel then ends the import.")
            .control("The cancel arrives before rank 0 is in the state resolve.")
            .delays(delivery(EXPORT_CANCEL, 2, 1), delivery(DISCOVER, 1, 0).leftPending()),
        Plan.of("resumed-discover", ResolvePlans::resumedDiscover)
            .order(
                "An importer's look-up outlasts the exporter's recovery, and the next export has"
                    + " the same number.")
            .control("The look-up ends before the next export.")
            .otherMeans("Rank 2 exports to rank 3, and the look-up goes to a third rank."),
        Plan.of("resumed-prep", ResolvePlans::resumedPrep)
            .order(
                "An importer's look-up of a nested subtree outlasts the exporter's recovery, and the next export has the same number.")
            .control("The look-up ends before the next export.")
            .delays(delivery(DISCOVER_REPLY, 2, 1)),
        Plan.of("stale-refusal", ResolvePlans::staleRefusal)
            .order(
                "An importer's look-up outlasts the exporter's recovery. The importer stops, and its refusal meets a new export that has the same number.")
            .control("The look-up ends before the new export.")
            .otherMeans(
                "Rank 2 exports to rank 3, the look-up goes to a third rank, and the new export waits for a map, not for a lock."),
        Plan.of("early-ack", ResolvePlans::earlyAck)
            .order(
                "An importer takes the journal's confirmation of a reversed import for that of the"
                    + " next import, and then dies.")
            .control("The confirmation arrives before the first import is reversed.")
            .delays(journal("ImportLoggedStart", 1)),
        Plan.of("merged-abort", ResolvePlans::mergedAbort)
            .order(
                "Rank 0 dies while it exports a directory and imports its parent. The importer learns of the parent's new owner, and gets the resolve, while it reverses its import.")
            .control("The importer ends the reversal before the resolve arrives.")
            .delays(
                delivery(EXPORT_PREP_ACK, 1, 0).leftPending(),
                delivery(EXPORT_NOTIFY, 2, 1),
                delivery(EXPORT_NOTIFY, 1, 2).leftPending()),
        Plan.of("split-freeze", ResolvePlans::splitFreeze)
            .order(
                "Rank 1 imports the parent of its subtree, begins to export both, and dies before the end of the import is durable. Rank 0 gets the resolve while it reverses its import.")
            .control("Rank 0 ends the reversal before the resolve arrives.")
            .delays(
                journal("JournalSafe", 1).leftPending(),
                delivery(EXPORT_PREP_ACK, 0, 1).leftPending(),
                delivery(EXPORT_NOTIFY, 0, 2).leftPending()));
  }

  private static Optional<String> lateDiscover(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 0, "/a/f");
    ceph.mds("a").move("/a", 1);
    var cancel = ceph.hold("b", "c", EXPORT_CANCEL);
    var discover = exportUntil(ceph, "b", 2, ceph.hold("b", "c", EXPORT_DISCOVER));
    var rejoin = ceph.hold("d", "mon", BEACON_REJOIN);
    ceph.replace(0);
    rejoin.await();
    discover.release();
    cancel.await();
    releaseInControl(ceph, cancel);
    ceph.settle();
    rejoin.release();
    return ceph.abortsIn("c", "rejoin_send_rejoins");
  }

  private static Optional<String> unsentResolve(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 0, "/a/f");
    ceph.mds("a").move("/a", 2);
    var cancel = ceph.hold("c", "b", EXPORT_CANCEL);
    exportUntil(ceph, "c", 1, ceph.hold("b", "a", DISCOVER));
    releaseInControl(ceph, cancel);
    var successor = ceph.replace(0);
    if (!ceph.isControl()) {
      ceph.mds("b").awaitLog("send_subtree_resolves waiting");
      cancel.await();
    }
    cancel.release();
    return waitsForResolve(ceph, successor, 0);
  }

  /// Has rank 2 begin an export of `/p/a` to rank 3, fail and recover as `e`. Returns the hold on
  /// the reply to rank 3's look-up, which the control has released.
  private static HoldHandle recoverDuringLookUp(LabCluster ceph) {
    ceph.mds("a").move("/p", 1);
    ceph.mds("b").move("/p/a", 2);
    var reply = ceph.hold("b", "d", DISCOVER_REPLY);
    ceph.mds("c").export("/p/a", 3);
    reply.await();
    ceph.replace(2);
    ceph.awaitState(2, "active");
    ceph.settle();
    releaseInControl(ceph, reply);
    return reply;
  }

  private static Optional<String> resumedDiscover(LabCluster ceph) {
    ceph.start(/* ranks= */ 4, /* clients= */ 0, "/p/a/f", "/p/f");
    var reply = recoverDuringLookUp(ceph);
    ceph.mds("e").export("/p/a", 3);
    ceph.awaitSent("e", "d", EXPORT_DISCOVER);
    ceph.settle();
    reply.release();
    return ceph.abortsIn("d", "handle_export_discover");
  }

  private static Optional<String> staleRefusal(LabCluster ceph) {
    ceph.start(/* ranks= */ 4, /* clients= */ 0, "/p/a/f", "/p/f", "/b/f");
    ceph.mds("a").move("/b", 3);
    var reply = recoverDuringLookUp(ceph);
    // The export sends no discover until the monitor's map lists rank 3 as its target.
    ceph.holdAll("e", "mon");
    ceph.mds("e").export("/p/a", 3);
    ceph.mds("e").awaitLog("not yet an export target");
    // Without its journal, rank 3 cannot give /b back, so it keeps stopping.
    ceph.holdAll("d", "osd");
    ceph.set("max_mds", 3);
    ceph.awaitState(3, "stopping");
    ceph.mds("d").awaitMap();
    reply.release();
    return ceph.abortsIn("e", "handle_export_discover_ack");
  }

  private static Optional<String> resumedPrep(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 0, "/a/f", "/a/b/f", "/x/f");
    ceph.mds("a").move("/a/b", 2);
    var reply = exportUntil(ceph, "a", 1, ceph.hold("c", "b", DISCOVER_REPLY));
    var successor = ceph.replace(0);
    ceph.awaitState(0, "active");
    ceph.settle();
    releaseInControl(ceph, reply);
    // The export of /a was the second one of a, and is to be the second one of its successor.
    successor.move("/x", 2);
    exportUntil(ceph, "d", 1, ceph.hold("d", "b", EXPORT_PREP));
    reply.release();
    return ceph.abortsIn("b", "handle_export_prep");
  }

  private static Optional<String> earlyAck(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 1, "/a/f");
    var first = exportUntil(ceph, "a", 1, ceph.hold("a", "b", EXPORT_DIR));
    var confirmation = ceph.hold("osd", "b", OSD_REPLY);
    first.release();
    confirmation.await();
    // After the reversal, the confirmation would abort Tentacle, as in reversed-import.
    ceph.hold("b", "a", EXPORT_ACK);
    releaseInControl(ceph, confirmation);
    ceph.replace(0);
    ceph.awaitState(0, "active");
    ceph.settle();
    ceph.client("c1").create("/a/second");
    ceph.client("c1").call("unmount");
    var second = exportUntil(ceph, "c", 1, ceph.hold("c", "b", EXPORT_DIR));
    ceph.holdAll("b", "osd");
    second.release();
    ceph.until("the second import at b", () -> ceph.mds("b").log(IMPORT_SUBMITTED).size() == 2);
    confirmation.release();
    boolean acknowledged = ceph.within(3, () -> ceph.sent("c", "b", EXPORT_FINISH) > 0);
    ceph.kill("b");
    var deaths = killsEachStandby(ceph, 1, name -> ceph.diesWith(name, "rejoin"));
    return symptomIf(
        acknowledged,
        "b acknowledges an import that is in no journal" + deaths.map("; "::concat).orElse(""));
  }

  private static Optional<String> mergedAbort(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 0, "/a/f", "/a/b/f");
    ceph.mds("a").move("/a", 2);
    ceph.mds("c").move("/a/b", 0);
    var prepared = ceph.hold("b", "a", EXPORT_PREP_ACK);
    ceph.mds("a").export("/a/b", 1);
    prepared.await();
    // The first notify is the warning, and the second says that the export is durable.
    var news = ceph.hold("c", "b", EXPORT_NOTIFY, /* skip= */ 1);
    ceph.mds("c").export("/a", 0);
    news.await();
    var reversal = ceph.hold("b", "c", EXPORT_NOTIFY);
    ceph.kill("a");
    ceph.fail(0);
    reversal.await();
    news.release();
    ceph.pass(1);
    releaseInControl(ceph, reversal);
    ceph.standby();
    ceph.mds("b").awaitLog("handle_resolve from mds.0");
    return ceph.abortsIn("b", "set_dir_auth");
  }

  private static Optional<String> splitFreeze(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 0, "/a/f", "/a/b/f");
    // Rank 2 keeps a replica of /a.
    ceph.mds("a").move("/a/b", 2);
    ceph.mds("c").move("/a/b", 1);
    // Otherwise the second export would wait for the journal.
    awaitScatterLocks(ceph);
    var finish = exportUntil(ceph, "a", 1, ceph.hold("a", "b", EXPORT_FINISH));
    ceph.holdAll("b", "osd");
    finish.release();
    ceph.until("the import of /a", () -> ceph.mds("b").owns("/a"));
    ceph.pass(1);
    exportUntil(ceph, "b", 0, ceph.hold("a", "b", EXPORT_PREP_ACK));
    var reversal = ceph.hold("a", "c", EXPORT_NOTIFY);
    ceph.kill("b");
    ceph.fail(1);
    reversal.await();
    releaseInControl(ceph, reversal);
    ceph.standby();
    ceph.mds("a").awaitLog("handle_resolve from mds.1");
    return ceph.abortsIn("a", "set_dir_auth");
  }
}
