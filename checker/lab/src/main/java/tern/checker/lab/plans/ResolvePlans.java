package tern.checker.lab.plans;

import static tern.checker.lab.plans.Delay.delivery;
import static tern.checker.lab.plans.Delay.grant;
import static tern.checker.lab.plans.Delay.journal;
import static tern.checker.lab.plans.Recipes.IMPORT_SUBMITTED;
import static tern.checker.lab.plans.Recipes.exportUntil;
import static tern.checker.lab.plans.Recipes.killsEachStandby;
import static tern.checker.lab.plans.Recipes.releaseInControl;
import static tern.checker.lab.plans.Recipes.symptomIf;
import static tern.checker.lab.plans.Recipes.waitsForResolve;
import static tern.checker.lab.relay.MessageType.BEACON_REJOIN;
import static tern.checker.lab.relay.MessageType.DISCOVER;
import static tern.checker.lab.relay.MessageType.DISCOVER_REPLY;
import static tern.checker.lab.relay.MessageType.EXPORT_ACK;
import static tern.checker.lab.relay.MessageType.EXPORT_CANCEL;
import static tern.checker.lab.relay.MessageType.EXPORT_DIR;
import static tern.checker.lab.relay.MessageType.EXPORT_DISCOVER;
import static tern.checker.lab.relay.MessageType.EXPORT_FINISH;
import static tern.checker.lab.relay.MessageType.EXPORT_PREP;
import static tern.checker.lab.relay.MessageType.OSD_REPLY;

import java.util.List;
import java.util.Optional;
import tern.checker.lab.cluster.HoldHandle;
import tern.checker.lab.cluster.LabCluster;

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
            .delays(journal("ImportLoggedStart", 1)));
  }

  private static Optional<String> lateDiscover(LabCluster c) {
    c.start(3, 0, "/a/f");
    c.mds("a").move("/a", 1);
    var cancel = c.hold("b", "c", EXPORT_CANCEL);
    var discover = exportUntil(c, "b", 2, "b", "c", EXPORT_DISCOVER);
    var rejoin = c.hold("d", "mon", BEACON_REJOIN);
    c.replace(0);
    rejoin.await();
    discover.release();
    cancel.await();
    releaseInControl(c, cancel);
    c.settle();
    rejoin.release();
    return c.abortsIn("c", "rejoin_send_rejoins");
  }

  private static Optional<String> unsentResolve(LabCluster c) {
    c.start(3, 0, "/a/f");
    c.mds("a").move("/a", 2);
    var cancel = c.hold("c", "b", EXPORT_CANCEL);
    exportUntil(c, "c", 1, "b", "a", DISCOVER);
    releaseInControl(c, cancel);
    var successor = c.replace(0);
    if (!c.isControl()) {
      c.mds("b").awaitLog("send_subtree_resolves waiting");
      cancel.await();
    }
    cancel.release();
    return waitsForResolve(c, successor, 0);
  }

  /// Has rank 2 begin an export of `/p/a` to rank 3, fail and recover as `e`. Returns the hold on
  /// the reply to rank 3's look-up, which the control has released.
  private static HoldHandle recoverDuringLookUp(LabCluster c) {
    c.mds("a").move("/p", 1);
    c.mds("b").move("/p/a", 2);
    var reply = c.hold("b", "d", DISCOVER_REPLY);
    c.mds("c").export("/p/a", 3);
    reply.await();
    c.replace(2);
    c.awaitState(2, "active");
    c.settle();
    releaseInControl(c, reply);
    return reply;
  }

  private static Optional<String> resumedDiscover(LabCluster c) {
    c.start(4, 0, "/p/a/f", "/p/f");
    var reply = recoverDuringLookUp(c);
    c.mds("e").export("/p/a", 3);
    c.awaitSent("e", "d", EXPORT_DISCOVER);
    c.settle();
    reply.release();
    return c.abortsIn("d", "handle_export_discover");
  }

  private static Optional<String> staleRefusal(LabCluster c) {
    c.start(4, 0, "/p/a/f", "/p/f", "/b/f");
    c.mds("a").move("/b", 3);
    var reply = recoverDuringLookUp(c);
    // The export sends no discover until the monitor's map lists rank 3 as its target.
    c.hold("e", "mon");
    c.mds("e").export("/p/a", 3);
    c.mds("e").awaitLog("not yet an export target");
    // Without its journal, rank 3 cannot give /b back, so it keeps stopping.
    c.hold("d", "osd");
    c.set("max_mds", 3);
    c.awaitState(3, "stopping");
    c.mds("d").awaitMap();
    reply.release();
    return c.abortsIn("e", "handle_export_discover_ack");
  }

  private static Optional<String> resumedPrep(LabCluster c) {
    c.start(3, 0, "/a/f", "/a/b/f", "/x/f");
    c.mds("a").move("/a/b", 2);
    var reply = exportUntil(c, "a", 1, "c", "b", DISCOVER_REPLY);
    var successor = c.replace(0);
    c.awaitState(0, "active");
    c.settle();
    releaseInControl(c, reply);
    // The export of /a was the second one of a, and is to be the second one of its successor.
    successor.move("/x", 2);
    exportUntil(c, "d", 1, "d", "b", EXPORT_PREP);
    reply.release();
    return c.abortsIn("b", "handle_export_prep");
  }

  private static Optional<String> earlyAck(LabCluster c) {
    c.start(2, 1, "/a/f");
    var first = exportUntil(c, "a", 1, "a", "b", EXPORT_DIR);
    var confirmation = c.hold("osd", "b", OSD_REPLY);
    first.release();
    confirmation.await();
    // After the reversal, the confirmation would abort Tentacle, as in reversed-import.
    c.hold("b", "a", EXPORT_ACK);
    releaseInControl(c, confirmation);
    c.replace(0);
    c.awaitState(0, "active");
    c.settle();
    c.client("c1").create("/a/second");
    c.client("c1").call("unmount");
    var second = exportUntil(c, "c", 1, "c", "b", EXPORT_DIR);
    c.hold("b", "osd");
    second.release();
    c.until("the second import at b", () -> c.mds("b").log(IMPORT_SUBMITTED).size() == 2);
    confirmation.release();
    boolean acknowledged = c.within(3, () -> c.sent("c", "b", EXPORT_FINISH) > 0);
    c.kill("b");
    var deaths = killsEachStandby(c, 1, name -> c.diesWith(name, "rejoin"));
    return symptomIf(
        acknowledged,
        "b acknowledges an import that is in no journal" + deaths.map("; "::concat).orElse(""));
  }
}
