package tern.lab.plans;

import static tern.lab.cluster.LabCluster.NONE;
import static tern.lab.plans.Delay.delivery;
import static tern.lab.plans.Recipes.IMPORT_SUBMITTED;
import static tern.lab.plans.Recipes.exportUntil;
import static tern.lab.plans.Recipes.hangs;
import static tern.lab.plans.Recipes.releaseInControl;
import static tern.lab.relay.MessageType.BEACON_STOPPED;
import static tern.lab.relay.MessageType.CACHE_EXPIRE;
import static tern.lab.relay.MessageType.DISCOVER_REPLY;
import static tern.lab.relay.MessageType.EXPORT_CANCEL;
import static tern.lab.relay.MessageType.EXPORT_DIR;
import static tern.lab.relay.MessageType.EXPORT_DISCOVER;
import static tern.lab.relay.MessageType.EXPORT_DISCOVER_ACK;
import static tern.lab.relay.MessageType.EXPORT_PREP;
import static tern.lab.relay.MessageType.EXPORT_PREP_ACK;
import static tern.lab.relay.MessageType.LOCK;

import java.util.List;
import java.util.Optional;
import tern.lab.cluster.HoldHandle;
import tern.lab.cluster.LabCluster;
import tern.lab.relay.MessageType;

/// Plans in which an export is cancelled, and a message of that export arrives late.
final class CancelPlans {
  private static final String NO_CANCEL = "The refusal arrives in time, so there is no cancel.";

  private CancelPlans() {}

  static List<Plan> all() {
    return List.of(
        Plan.of("unknown-cancel", CancelPlans::unknownCancel)
            .order("A stopping importer declines a discover, and then gets the export's cancel.")
            .control("The refusal reaches the exporter before it has a reason to cancel.")
            .otherMeans(
                "Rank 2 imports, and the exporter cancels because rank 1 fails, not because its"
                    + " freeze is stale."),
        Plan.of("second-discover", CancelPlans::secondDiscover)
            .order("A cancel is so late that another rank offers the subtree to the same importer.")
            .control("The cancel arrives before the second offer.")
            .delays(delivery(EXPORT_CANCEL, 2, 1).leftPending()),
        Plan.of("moved-path", CancelPlans::movedPath)
            .order("A discover arrives after its export is cancelled and its directory renamed.")
            .control("The cancel is right behind the discover.")
            .delays(delivery(EXPORT_DISCOVER, 1, 2), delivery(EXPORT_CANCEL, 1, 2).leftPending()),
        Plan.of("late-answer", CancelPlans::lateAnswer)
            .order("The importer's answer to a discover arrives after a cancel and a split.")
            .control("The answer arrives before the split.")
            .delays(delivery("HandleAckAfterSplit", EXPORT_DISCOVER_ACK, 2, 1)),
        Plan.of("split-answer", CancelPlans::splitAnswer)
            .order("The importer's answer to a prep arrives after a cancel and a split.")
            .control("The answer arrives before the split.")
            .delays(delivery("HandleAckAfterSplit", EXPORT_PREP_ACK, 2, 1)),
        Plan.of("cancelled-other", CancelPlans::cancelledOther)
            .order(
                "The late cancel of a declined export arrives while the importer looks up the directory for another rank's export.")
            .control(NO_CANCEL)
            .delays(delivery(EXPORT_CANCEL, 2, 1), delivery(DISCOVER_REPLY, 0, 1)),
        Plan.of("cancelled-prep", ceph -> cancelOvertakes(ceph, EXPORT_PREP, "handle_export_prep"))
            .order(
                "The late cancel of a declined export ends another rank's export before its prep.")
            .control(NO_CANCEL)
            .delays(delivery(EXPORT_CANCEL, 2, 1), delivery(EXPORT_PREP, 0, 1)),
        Plan.of("cancelled-data", ceph -> cancelOvertakes(ceph, EXPORT_DIR, "handle_export_dir"))
            .order(
                "The late cancel of a declined export ends another rank's export just before the"
                    + " subtree arrives.")
            .control(NO_CANCEL)
            .delays(delivery(EXPORT_CANCEL, 2, 1), delivery(EXPORT_DIR, 0, 1)),
        Plan.of("cancelled-journal", CancelPlans::cancelledJournal)
            .order(
                "The late cancel of a declined export arrives while the importer journals another"
                    + " rank's export.")
            .control(NO_CANCEL)
            .delays(delivery(EXPORT_CANCEL, 2, 1)));
  }

  private static Optional<String> unknownCancel(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 0, "/a/f");
    var discover = exportUntil(ceph, "a", 2, ceph.hold("a", "c", EXPORT_DISCOVER));
    ceph.hold("c", "mon", BEACON_STOPPED);
    ceph.set("max_mds", 2);
    ceph.awaitState(2, "stopping");
    ceph.mds("c").awaitMap();
    releaseInControl(ceph, discover);
    ceph.kill("b");
    ceph.fail(1);
    ceph.mds("a").awaitMap();
    discover.release();
    return ceph.abortsIn("c", "handle_export_cancel");
  }

  /// Starts three ranks, of which `owner` has `/a` and rank 0 has `/b`.
  private static void startForStaleFreeze(LabCluster ceph, int owner) {
    ceph.configure("mds_freeze_tree_timeout", 2);
    ceph.start(/* ranks= */ 3, /* clients= */ 1, "/a/f", "/a/g", "/b/f");
    ceph.mds("a").move("/a", owner);
    ceph.client("c1").stat("/a/f");
    ceph.client("c1").stat("/b/f");
  }

  /// Has rank 0 wait for a pin in the freezing `/a`, which makes the exporter cancel.
  private static void cancelByStaleFreeze(LabCluster ceph, String exporter, String importer) {
    ceph.client("c1").rename("/a/f", "/b/moved");
    ceph.awaitSent(exporter, importer, EXPORT_CANCEL);
  }

  private static Optional<String> secondDiscover(LabCluster ceph) {
    startForStaleFreeze(ceph, 2);
    var cancel = ceph.hold("c", "b", EXPORT_CANCEL);
    var answer = exportUntil(ceph, "c", 1, ceph.hold("b", "c", EXPORT_DISCOVER_ACK));
    cancelByStaleFreeze(ceph, "c", "b");
    answer.release();
    ceph.mds("c").move("/a", 0);
    releaseInControl(ceph, cancel);
    ceph.mds("a").export("/a", 1);
    return ceph.abortsIn("b", "handle_export_discover");
  }

  private static Optional<String> movedPath(LabCluster ceph) {
    startForStaleFreeze(ceph, 1);
    var cancel = ceph.hold("b", "c", EXPORT_CANCEL);
    var discover = exportUntil(ceph, "b", 2, ceph.hold("b", "c", EXPORT_DISCOVER));
    cancelByStaleFreeze(ceph, "b", "c");
    ceph.client("c1").rename("/a", "/z");
    releaseInControl(ceph, cancel);
    discover.release();
    return ceph.abortsIn("c", "handle_export_discover");
  }

  private static Optional<String> lateAnswer(LabCluster ceph) {
    startForStaleFreeze(ceph, 1);
    var answer = exportUntil(ceph, "b", 2, ceph.hold("c", "b", EXPORT_DISCOVER_ACK));
    cancelByStaleFreeze(ceph, "b", "c");
    releaseInControl(ceph, answer);
    ceph.mds("b").split("/a");
    answer.release();
    return ceph.abortsIn("b", "handle_export_discover_ack");
  }

  private static Optional<String> splitAnswer(LabCluster ceph) {
    ceph.start(/* ranks= */ 4, /* clients= */ 0, "/a/f", "/a/g");
    ceph.mds("a").move("/a", 1);
    var answer = exportUntil(ceph, "b", 2, ceph.hold("c", "b", EXPORT_PREP_ACK));
    // The stop of any rank cancels an export in this phase.
    ceph.set("max_mds", 3);
    ceph.awaitSent("b", "c", EXPORT_CANCEL);
    releaseInControl(ceph, answer);
    ceph.mds("b").split("/a");
    answer.release();
    return ceph.abortsIn("b", "handle_export_prep_ack");
  }

  /// Has rank 1 decline `/a` from rank 2, which cancels that export and gives `/a` to rank 0.
  /// Returns the hold on the cancel.
  private static HoldHandle declineAndCancel(LabCluster ceph) {
    ceph.start(/* ranks= */ 4, /* clients= */ 1, "/a/f");
    ceph.mds("a").move("/a", 2);
    var refusal = ceph.hold("b", "c", EXPORT_PREP_ACK);
    var cancel = ceph.hold("c", "b", EXPORT_CANCEL);
    var prep = exportUntil(ceph, "c", 1, ceph.hold("c", "b", EXPORT_PREP));
    // The stat takes a lock that the importer needs.
    int locks = ceph.sent("a", "b", LOCK);
    ceph.client("c1").begin("stat", "/a");
    ceph.until("a lock message from a to b", () -> ceph.sent("a", "b", LOCK) > locks);
    ceph.settle();
    prep.release();
    ceph.mds("b").awaitLog("acquire all needed locks");
    releaseInControl(ceph, refusal);
    ceph.set("max_mds", 3);
    ceph.awaitState(3, NONE);
    ceph.mds("c").awaitMap();
    refusal.release();
    ceph.awaitSent("b", "c", CACHE_EXPIRE);
    ceph.mds("c").move("/a", 0);
    return cancel;
  }

  private static Optional<String> cancelledOther(LabCluster ceph) {
    var cancel = declineAndCancel(ceph);
    ceph.mds("b").trimCache();
    ceph.pass(3);
    var reply = exportUntil(ceph, "a", 1, ceph.hold("a", "b", DISCOVER_REPLY));
    cancel.release();
    ceph.settle();
    reply.release();
    return hangs(
        ceph,
        () -> ceph.mds("b").owns("/a"),
        () ->
            ceph.mds("b").hasLogged("dropping obsolete message") && ceph.mds("a").isFreezing("/a"),
        "/a keeps freezing: the importer has dropped the discover, and never answers it");
  }

  private static Optional<String> cancelOvertakes(
      LabCluster ceph, MessageType message, String handler) {
    var cancel = declineAndCancel(ceph);
    var overtaken = exportUntil(ceph, "a", 1, ceph.hold("a", "b", message));
    // A cache expire from rank 2 could make the importer abort first.
    ceph.hold("c", "b", CACHE_EXPIRE);
    cancel.release();
    ceph.settle();
    overtaken.release();
    return ceph.abortsIn("b", handler);
  }

  private static Optional<String> cancelledJournal(LabCluster ceph) {
    var cancel = declineAndCancel(ceph);
    ceph.holdAll("b", "osd");
    ceph.mds("a").export("/a", 1);
    ceph.mds("b").awaitLog(IMPORT_SUBMITTED);
    cancel.release();
    return ceph.abortsIn("b", "handle_export_cancel");
  }
}
