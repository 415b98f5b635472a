package tern.checker.lab.plans;

import static tern.checker.lab.cluster.LabCluster.NONE;
import static tern.checker.lab.plans.Delay.delivery;
import static tern.checker.lab.plans.Recipes.IMPORT_SUBMITTED;
import static tern.checker.lab.plans.Recipes.exportUntil;
import static tern.checker.lab.plans.Recipes.hangs;
import static tern.checker.lab.plans.Recipes.releaseInControl;
import static tern.checker.lab.relay.MessageType.BEACON_STOPPED;
import static tern.checker.lab.relay.MessageType.CACHE_EXPIRE;
import static tern.checker.lab.relay.MessageType.DISCOVER_REPLY;
import static tern.checker.lab.relay.MessageType.EXPORT_CANCEL;
import static tern.checker.lab.relay.MessageType.EXPORT_DIR;
import static tern.checker.lab.relay.MessageType.EXPORT_DISCOVER;
import static tern.checker.lab.relay.MessageType.EXPORT_DISCOVER_ACK;
import static tern.checker.lab.relay.MessageType.EXPORT_PREP;
import static tern.checker.lab.relay.MessageType.EXPORT_PREP_ACK;
import static tern.checker.lab.relay.MessageType.LOCK;

import java.util.List;
import java.util.Optional;
import tern.checker.lab.cluster.HoldHandle;
import tern.checker.lab.cluster.LabCluster;
import tern.checker.lab.relay.MessageType;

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
        Plan.of("cancelled-prep", c -> cancelOvertakes(c, EXPORT_PREP, "handle_export_prep"))
            .order(
                "The late cancel of a declined export ends another rank's export before its prep.")
            .control(NO_CANCEL)
            .delays(delivery(EXPORT_CANCEL, 2, 1), delivery(EXPORT_PREP, 0, 1)),
        Plan.of("cancelled-data", c -> cancelOvertakes(c, EXPORT_DIR, "handle_export_dir"))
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

  private static Optional<String> unknownCancel(LabCluster c) {
    c.start(3, 0, "/a/f");
    var discover = exportUntil(c, "a", 2, "a", "c", EXPORT_DISCOVER);
    c.hold("c", "mon", BEACON_STOPPED);
    c.set("max_mds", 2);
    c.awaitState(2, "stopping");
    c.mds("c").awaitMap();
    releaseInControl(c, discover);
    c.kill("b");
    c.fail(1);
    c.mds("a").awaitMap();
    discover.release();
    return c.abortsIn("c", "handle_export_cancel");
  }

  /// Starts three ranks, of which `owner` has `/a` and rank 0 has `/b`.
  private static void startForStaleFreeze(LabCluster c, int owner) {
    c.configure("mds_freeze_tree_timeout", 2);
    c.start(3, 1, "/a/f", "/a/g", "/b/f");
    c.mds("a").move("/a", owner);
    c.client("c1").stat("/a/f");
    c.client("c1").stat("/b/f");
  }

  /// Has rank 0 wait for a pin in the freezing `/a`, which makes the exporter cancel.
  private static void cancelByStaleFreeze(LabCluster c, String exporter, String importer) {
    c.client("c1").rename("/a/f", "/b/moved");
    c.awaitSent(exporter, importer, EXPORT_CANCEL);
  }

  private static Optional<String> secondDiscover(LabCluster c) {
    startForStaleFreeze(c, 2);
    var cancel = c.hold("c", "b", EXPORT_CANCEL);
    var answer = exportUntil(c, "c", 1, "b", "c", EXPORT_DISCOVER_ACK);
    cancelByStaleFreeze(c, "c", "b");
    answer.release();
    c.mds("c").move("/a", 0);
    releaseInControl(c, cancel);
    c.mds("a").export("/a", 1);
    return c.abortsIn("b", "handle_export_discover");
  }

  private static Optional<String> movedPath(LabCluster c) {
    startForStaleFreeze(c, 1);
    var cancel = c.hold("b", "c", EXPORT_CANCEL);
    var discover = exportUntil(c, "b", 2, "b", "c", EXPORT_DISCOVER);
    cancelByStaleFreeze(c, "b", "c");
    c.client("c1").rename("/a", "/z");
    releaseInControl(c, cancel);
    discover.release();
    return c.abortsIn("c", "handle_export_discover");
  }

  private static Optional<String> lateAnswer(LabCluster c) {
    startForStaleFreeze(c, 1);
    var answer = exportUntil(c, "b", 2, "c", "b", EXPORT_DISCOVER_ACK);
    cancelByStaleFreeze(c, "b", "c");
    releaseInControl(c, answer);
    c.mds("b").split("/a");
    answer.release();
    return c.abortsIn("b", "handle_export_discover_ack");
  }

  private static Optional<String> splitAnswer(LabCluster c) {
    c.start(4, 0, "/a/f", "/a/g");
    c.mds("a").move("/a", 1);
    var answer = exportUntil(c, "b", 2, "c", "b", EXPORT_PREP_ACK);
    // The stop of any rank cancels an export in this phase.
    c.set("max_mds", 3);
    c.awaitSent("b", "c", EXPORT_CANCEL);
    releaseInControl(c, answer);
    c.mds("b").split("/a");
    answer.release();
    return c.abortsIn("b", "handle_export_prep_ack");
  }

  /// Has rank 1 decline `/a` from rank 2, which cancels that export and gives `/a` to rank 0.
  /// Returns the hold on the cancel.
  private static HoldHandle declineAndCancel(LabCluster c) {
    c.start(4, 1, "/a/f");
    c.mds("a").move("/a", 2);
    var refusal = c.hold("b", "c", EXPORT_PREP_ACK);
    var cancel = c.hold("c", "b", EXPORT_CANCEL);
    var prep = exportUntil(c, "c", 1, "c", "b", EXPORT_PREP);
    // The stat takes a lock that the importer needs.
    int locks = c.sent("a", "b", LOCK);
    c.client("c1").begin("stat", "/a");
    c.until("a lock message from a to b", () -> c.sent("a", "b", LOCK) > locks);
    c.settle();
    prep.release();
    c.mds("b").awaitLog("acquire all needed locks");
    releaseInControl(c, refusal);
    c.set("max_mds", 3);
    c.awaitState(3, NONE);
    c.mds("c").awaitMap();
    refusal.release();
    c.awaitSent("b", "c", CACHE_EXPIRE);
    c.mds("c").move("/a", 0);
    return cancel;
  }

  private static Optional<String> cancelledOther(LabCluster c) {
    var cancel = declineAndCancel(c);
    c.mds("b").trimCache();
    c.pass(3);
    var reply = exportUntil(c, "a", 1, "a", "b", DISCOVER_REPLY);
    cancel.release();
    c.settle();
    reply.release();
    return hangs(
        c,
        () -> c.mds("b").owns("/a"),
        () -> c.mds("b").hasLogged("dropping obsolete message") && c.mds("a").isFreezing("/a"),
        "/a keeps freezing: the importer has dropped the discover, and never answers it");
  }

  private static Optional<String> cancelOvertakes(
      LabCluster c, MessageType message, String handler) {
    var cancel = declineAndCancel(c);
    var overtaken = exportUntil(c, "a", 1, "a", "b", message);
    // A cache expire from rank 2 could make the importer abort first.
    c.hold("c", "b", CACHE_EXPIRE);
    cancel.release();
    c.settle();
    overtaken.release();
    return c.abortsIn("b", handler);
  }

  private static Optional<String> cancelledJournal(LabCluster c) {
    var cancel = declineAndCancel(c);
    c.hold("b", "osd");
    c.mds("a").export("/a", 1);
    c.mds("b").awaitLog(IMPORT_SUBMITTED);
    cancel.release();
    return c.abortsIn("b", "handle_export_cancel");
  }
}
