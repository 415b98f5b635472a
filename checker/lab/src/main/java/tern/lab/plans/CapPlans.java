package tern.lab.plans;

import static tern.lab.cluster.LabCluster.WATCH;
import static tern.lab.plans.Delay.capDelivery;
import static tern.lab.plans.Delay.delivery;
import static tern.lab.plans.Delay.journal;
import static tern.lab.plans.Recipes.exportUntil;
import static tern.lab.plans.Recipes.exportUntilAck;
import static tern.lab.plans.Recipes.hangs;
import static tern.lab.plans.Recipes.isPinnedByImport;
import static tern.lab.plans.Recipes.losesCaps;
import static tern.lab.plans.Recipes.mountAtRank1;
import static tern.lab.plans.Recipes.refuseExceptInControl;
import static tern.lab.plans.Recipes.releaseInControl;
import static tern.lab.plans.Recipes.reverseDurableImport;
import static tern.lab.plans.Recipes.reverseImportBeforeItIsDurable;
import static tern.lab.plans.Recipes.startWithClientOfRank1;
import static tern.lab.plans.Recipes.startWithSessionsAtBothRanks;
import static tern.lab.plans.Recipes.symptomIf;
import static tern.lab.relay.MessageType.CAPS_EXPORT;
import static tern.lab.relay.MessageType.CAPS_IMPORT;
import static tern.lab.relay.MessageType.EXPORT_ACK;
import static tern.lab.relay.MessageType.EXPORT_CAPS;
import static tern.lab.relay.MessageType.EXPORT_CAPS_ACK;
import static tern.lab.relay.MessageType.EXPORT_DIR;
import static tern.lab.relay.MessageType.EXPORT_FINISH;

import java.util.List;
import java.util.Optional;
import tern.lab.cluster.ClientProcess;
import tern.lab.cluster.HoldHandle;
import tern.lab.cluster.LabCluster;
import tern.lab.cluster.PlanBlockedException;
import tools.jackson.databind.JsonNode;

/// Plans in which a migration or a recovery loses, duplicates or misdirects a client's cap.
final class CapPlans {
  private static final String DENIES_RECONNECT = "denied reconnect attempt";
  private static final String MAP_IN_TIME = "The client learns of the recovery before the import.";

  private CapPlans() {}

  static List<Plan> all() {
    return List.of(
        Plan.of("kept-cap", CapPlans::keptCap)
            .order("The exporter dies before the importer's ack arrives.")
            .control("The exporter dies after the export.")
            .delays(delivery(EXPORT_ACK, 1, 0).leftPending()),
        Plan.of("kept-file", CapPlans::keptFile)
            .order("The exporter dies while the importer journals a subtree with an open file.")
            .control("The exporter dies before the subtree arrives.")
            .delays(journal("ImportLoggedStart", 1).leftPending())
            .otherMeans("The client gets its cap by opening the file, not by a transfer of caps."),
        Plan.of("cap-at-dead-rank", CapPlans::capAtDeadRank)
            .order("A client is told that its cap has moved to an importer that has just failed.")
            .control("A standby has replaced the importer by then.")
            .otherMeans("An export to rank 1 moves the cap, not a transfer of caps to rank 0."),
        Plan.of("refused-cap", CapPlans::refusedCap)
            .order("A rejoin passes a client's cap to a rank with which the client has no session.")
            .control("The client has a session with that rank.")
            .otherMeans("The plan holds no message: the failure of rank 1 is enough."),
        Plan.of("no-auth-cap", CapPlans::noAuthCap)
            .order(
                "A subtree moves to rank 1 and back. Rank 1's messages reach a client only after rank 0 has recovered and revoked a permission.")
            .control("Those messages arrive before rank 0 fails.")
            .delays(capDelivery(CAPS_IMPORT, 1), capDelivery(CAPS_EXPORT, 1)),
        Plan.of("overtaken-cap", CapPlans::overtakenCap)
            .order(
                "A subtree moves through ranks 1 and 2 and back before a client has connected to either. Rank 2's messages arrive last.")
            .control("The client connects at once.")
            .delays(capDelivery(CAPS_IMPORT, 2), capDelivery(CAPS_EXPORT, 2)),
        Plan.of("late-cap", CapPlans::lateCap)
            .order(
                "The exporter's message about a cap reaches a client after the importer has failed and recovered.")
            .control("That message arrives before the importer fails.")
            .delays(capDelivery(CAPS_EXPORT, 0)),
        Plan.of("unknown-cap", CapPlans::unknownCap)
            .order(
                "A client has buffered a write. The exporter's message about its cap arrives only after the importer has failed and recovered, and a second client has read and written the file.")
            .control("That message arrives before the importer fails.")
            .delays(capDelivery(CAPS_EXPORT, 0))
            .otherMeans(
                "The client already has a session with the importer, whose successor would otherwise evict it, as in untold-session."),
        Plan.of("denied-cap", CapPlans::deniedCap)
            .order(
                "A client learns of a rank's recovery only during that rank's next import, and its reconnect is denied.")
            .control(MAP_IN_TIME)
            .delays(delivery(EXPORT_FINISH, 0, 1)),
        Plan.of("denied-flush", CapPlans::deniedFlush)
            .order(
                "A rank denies a client's late reconnect during an import, and then exports the subtree again.")
            .control(MAP_IN_TIME)
            .delays(delivery(EXPORT_FINISH, 0, 1))
            .otherMeans("The plan ends while the subtree is frozen, before the session times out."),
        Plan.of("gathered-first", CapPlans::gatheredFirst)
            .order(
                "Just after a migration, a new quota makes the importer gather a client's cap from rank 2. Rank 2's message reaches the client first.")
            .control("The exporter's message reaches the client first.")
            .delays(capDelivery(CAPS_EXPORT, 0)),
        Plan.of("late-import", CapPlans::lateImport)
            .order(
                "A subtree moves three times before a client has connected to rank 1. A new quota then makes rank 1 gather the client's cap from rank 2.")
            .control("The client connects before the quota is set.")
            .otherMeans(
                "The plan refuses the client's connections to rank 1 instead of holding them."),
        Plan.of("late-caps-ack", CapPlans::lateCapsAck)
            .order(
                "Rank 1 gathers a cap from rank 2. Its ack arrives after the subtree has moved through rank 0 to rank 2.")
            .control("The ack arrives before the subtree moves.")
            .delays(delivery(EXPORT_CAPS_ACK, 1, 2)),
        Plan.of("reused-cap", CapPlans::reusedCap)
            .order(
                "Rank 0 gathers a cap from rank 1, which recovers, imports the subtree and reuses the cap's id. Rank 0's message reaches the client last.")
            .control(
                "The client has a newer cap from rank 1, which therefore does not reuse the id.")
            .delays(capDelivery(CAPS_IMPORT, 0)),
        Plan.of("third-export", CapPlans::thirdExport)
            .order("A subtree moves three times before a client has connected to the other rank.")
            .control("The client connects at once.")
            .delays(capDelivery(CAPS_IMPORT, 1), capDelivery(CAPS_EXPORT, 0)));
  }

  private static Optional<String> keptCap(LabCluster ceph) {
    reverseDurableImport(ceph);
    long file = ceph.client("c1").stat("/a/f");
    ceph.pass(3);
    return symptomIf(
        countsCap(ceph, "b", file)
            && countsCap(ceph, "c", file)
            && isPinnedByImport(ceph.mds("b"), file),
        "both ranks count the client's cap on /a/f");
  }

  private static Optional<String> keptFile(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 1, "/a/f");
    reverseImportBeforeItIsDurable(ceph);
    long file = ceph.client("c1").stat("/a/f");
    return symptomIf(
        !ceph.within(WATCH, () -> !isPinnedByImport(ceph.mds("b"), file)),
        "rank 1 keeps the pin importingcaps on /a/f after the import is reversed");
  }

  private static Optional<String> capAtDeadRank(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 1, "/a/f");
    ceph.client("c1").open("/a/f");
    var ack = exportUntilAck(ceph);
    var journal = ceph.holdAll("a", "osd");
    ack.release();
    ceph.mds("a").awaitLog("handle_export_ack");
    ceph.kill("b");
    ceph.fail(1);
    if (ceph.isControl()) {
      ceph.standby();
      ceph.awaitState(1, "resolve");
    }
    ceph.mds("a").awaitMap();
    long epoch = ceph.epoch();
    ceph.until(
        "the map at c1", () -> ceph.askClient("c1", "status").path("mds_epoch").asLong() >= epoch);
    journal.release();
    ceph.awaitSent("a", "c1", CAPS_EXPORT);
    return ceph.diesWith("c1", "map::at").map(death -> death + " when it learns where its cap is");
  }

  private static Optional<String> refusedCap(LabCluster ceph) {
    var client = startWithClientOfRank1(ceph);
    if (ceph.isControl()) {
      client.create("/f");
      client.stat("/a/b/f");
    }
    ceph.replace(1);
    ceph.awaitState(1, "active");
    return losesCaps(ceph, "a", "c");
  }

  private static Optional<String> thirdExport(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 1, "/a/f");
    long file = openFile(ceph);
    refuseExceptInControl(ceph, "c1", "b");
    ceph.mds("a").move("/a", 1);
    ceph.mds("b").move("/a", 0);
    var firstImport = ceph.holdAll("b", "c1");
    var thirdExport = ceph.hold("a", "c1", CAPS_EXPORT);
    ceph.hold("b", "c1", CAPS_EXPORT);
    ceph.mds("a").move("/a", 1);
    ceph.accept("c1", "b");
    firstImport.await();
    ceph.settle();
    firstImport.release();
    ceph.settle();
    thirdExport.release();
    ceph.settle();
    return lacksAuthCap(ceph, file);
  }

  private static Optional<String> noAuthCap(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 2, "/a/f");
    long file = openFile(ceph);
    ceph.refuse("c1", "b");
    ceph.mds("a").move("/a", 1);
    ceph.mds("b").move("/a", 0);
    var late = ceph.holdAll("b", "c1");
    ceph.accept("c1", "b");
    late.await();
    releaseInControl(ceph, late);
    ceph.replace(0);
    ceph.awaitState(0, "active");
    // A writer makes rank 0 revoke part of the cap, which raises the cap's sequence number.
    ceph.client("c2").call("open", "/a/f", "w");
    ceph.settle();
    late.release();
    ceph.settle();
    return lacksAuthCap(ceph, file);
  }

  private static Optional<String> overtakenCap(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 1, "/a/f");
    long file = openFile(ceph);
    refuseExceptInControl(ceph, "c1", "b");
    refuseExceptInControl(ceph, "c1", "c");
    ceph.mds("a").move("/a", 1);
    ceph.mds("b").move("/a", 2);
    ceph.mds("c").move("/a", 1);
    ceph.mds("b").move("/a", 0);
    var last = ceph.holdAll("c", "c1");
    ceph.accept("c1", "b");
    ceph.accept("c1", "c");
    ceph.awaitSent("c", "c1", CAPS_EXPORT);
    ceph.settle();
    last.release();
    return hasUnknownCap(ceph, "b", file);
  }

  private static Optional<String> lateCap(LabCluster ceph) {
    startWithSessionsAtBothRanks(ceph);
    long file = ceph.client("c1").stat("/a/f");
    recoverBeforeCapExport(ceph).release();
    return hasUnknownCap(ceph, "c", file);
  }

  private static Optional<String> unknownCap(LabCluster ceph) {
    // However slow the machine is, only a revocation or an fsync writes the buffer back.
    ceph.configure("client_oc_max_dirty_age", 3600);
    startWithSessionsAtBothRanks(ceph);
    var first = ceph.client("c1");
    var second = ceph.client("c2");
    second.mount();
    long file = first.stat("/a/f");
    int buffered = first.call("open", "/a/f", "r+").asInt();
    first.call("write", buffered, "old");
    var news = recoverBeforeCapExport(ceph);
    boolean unknown =
        cached(ceph, file).has("auth_cap")
            && !countsCap(ceph, "c", file)
            && ceph.mds("c").session(first).isPresent();
    var before = read(ceph, second);
    int synced = second.call("open", "/a/f", "r+").asInt();
    second.call("write", synced, "new");
    second.call("fsync", synced);
    second.call("unmount");
    news.release();
    ceph.settle();
    // This writes the buffer back without a flush of the cap, which rank 1 does not know.
    first.call("fdatasync", buffered);
    second.mount();
    var after = read(ceph, second);
    return symptomIf(
        unknown && before.isEmpty() && after.equals("old"),
        "rank 1 does not know a live client's cap: a second client misses the first one's"
            + " buffered write, which later overwrites the second one's fsynced write");
  }

  /// Exports `/a` to rank 1, which then fails and recovers. Returns the hold on the exporter's
  /// message about the caps of `c1`, which the control has released before the failure.
  private static HoldHandle recoverBeforeCapExport(LabCluster ceph) {
    ceph.hold("b", "c1", CAPS_IMPORT);
    var news = ceph.hold("a", "c1", CAPS_EXPORT);
    ceph.mds("a").move("/a", 1);
    news.await();
    releaseInControl(ceph, news);
    ceph.replace(1);
    ceph.awaitState(1, "active");
    ceph.settle();
    return news;
  }

  /// Returns the text that a client finds in `/a/f`.
  private static String read(LabCluster ceph, ClientProcess client) {
    var text = client.call("read", "/a/f").asString();
    ceph.step("/a/f reads '%s'".formatted(text));
    return text;
  }

  /// Has rank 1 recover and import `/a`, in which `c1` has a file open. The client gets the map of
  /// that recovery only during the import. Returns the file's inode number.
  private static long reconnectDuringImport(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 1, "/a/f");
    long file = openFile(ceph);
    var maps = ceph.holdAll("mon", "c1");
    ceph.replace(1);
    ceph.awaitState(1, "active");
    ceph.settle();
    releaseInControl(ceph, maps);
    var finish = exportUntil(ceph, "a", 1, ceph.hold("a", "c", EXPORT_FINISH));
    ceph.settle();
    maps.release();
    ceph.pass(3);
    finish.release();
    ceph.settle();
    return file;
  }

  private static Optional<String> deniedCap(LabCluster ceph) {
    long file = reconnectDuringImport(ceph);
    return symptomIf(
        !ceph.within(WATCH, () -> hasCapAtRank1(ceph, file) || !countsCap(ceph, "c", file))
            && ceph.mds("c").hasLogged(DENIES_RECONNECT),
        "rank 1 denies the reconnect, and counts a cap on /a/f that the client has lost");
  }

  private static Optional<String> deniedFlush(LabCluster ceph) {
    reconnectDuringImport(ceph);
    ceph.mds("c").export("/a", 0);
    return hangs(
        ceph,
        () -> ceph.sent("c", "a", EXPORT_FINISH) > 0,
        () ->
            ceph.mds("c").hasLogged(DENIES_RECONNECT)
                && ceph.mds("c").hasLogged("flushmsg")
                && ceph.sent("c", "a", EXPORT_DIR) == 0,
        "/a stays frozen: the client does not answer the exporter's flush");
  }

  /// Starts three ranks. The client `c1` has caps on the directory `/a/d` from rank 0, which owns
  /// the inode, and from rank 2, which has a replica. Returns the inode's number.
  private static long startWithCapOnReplica(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 2, "/a/d/f");
    ceph.mds("a").move("/a/d", 2);
    ceph.client("c1").call("chdir", "/a/d");
    ceph.client("c1").create("g");
    return ceph.client("c1").stat(".");
  }

  /// Sets a quota on `/a/d`, which makes the inode's owner gather the caps from rank 2.
  private static void gatherCaps(LabCluster ceph) {
    ceph.client("c2").begin("quota", "/a/d");
    ceph.awaitSent("c", "b", EXPORT_CAPS);
    ceph.settle();
  }

  private static Optional<String> gatheredFirst(LabCluster ceph) {
    long directory = startWithCapOnReplica(ceph);
    ceph.hold("b", "c1", CAPS_IMPORT);
    var news = ceph.hold("a", "c1", CAPS_EXPORT);
    ceph.mds("a").move("/a", 1);
    releaseInControl(ceph, news);
    gatherCaps(ceph);
    news.release();
    ceph.settle();
    return lacksAuthCap(ceph, directory);
  }

  private static Optional<String> lateImport(LabCluster ceph) {
    startWithCapOnReplica(ceph);
    ceph.refuse("c1", "b");
    ceph.mds("a").move("/a", 1);
    ceph.mds("b").move("/a", 0);
    ceph.hold("a", "c1", CAPS_EXPORT);
    ceph.mds("a").move("/a", 1);
    if (ceph.isControl()) {
      connectToRank1(ceph);
    }
    gatherCaps(ceph);
    connectToRank1(ceph);
    return ceph.abortsIn("c1", "add_update_cap");
  }

  private static Optional<String> lateCapsAck(LabCluster ceph) {
    startWithCapOnReplica(ceph);
    // Rank 2 keeps its replica only for the client's cap.
    ceph.mds("c").move("/a/d", 0);
    ceph.mds("c").flushJournal();
    // A rank acknowledges only the caps of clients that have not connected to it.
    ceph.refuse("c1", "b");
    ceph.mds("a").move("/a", 1);
    var ack = ceph.hold("b", "c", EXPORT_CAPS_ACK);
    gatherCaps(ceph);
    ack.await();
    releaseInControl(ceph, ack);
    ceph.kill("c1");
    ceph.mds("c").evict(ceph.client("c1"));
    ceph.until("the eviction at rank 2", () -> ceph.mds("c").session(ceph.client("c1")).isEmpty());
    ceph.mds("c").trimCache();
    ceph.pass(3);
    ceph.mds("b").move("/a", 0);
    ceph.mds("a").move("/a", 2);
    ack.release();
    return ceph.abortsIn("c", "handle_export_caps_ack");
  }

  private static Optional<String> reusedCap(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 2, "/a/b/f");
    ceph.client("c1").call("unmount");
    ceph.mds("a").move("/a/b", 1);
    // Rank 1 numbers the caps on /, /a and /a/b in a row. After its recovery it counts on from the
    // newest cap that the client still has.
    var client = mountAtRank1(ceph, "/a/b");
    ceph.refuse("c1", "a");
    client.call("chdir", "/a");
    client.open("b");
    long directory = client.stat("b");
    if (ceph.isControl()) {
      client.open("b/f");
    }
    // After this change, the export needs no cap on /a back from c1.
    ceph.client("c2").call("mkdir", "/a/new");
    ceph.client("c2").call("quota", "/a/b");
    ceph.awaitSent("b", "c1", CAPS_EXPORT);
    ceph.client("c2").call("unmount");
    ceph.replace(1);
    ceph.awaitState(1, "active");
    ceph.settle();
    ceph.mds("a").move("/a", 1);
    var late = ceph.holdAll("a", "c1");
    ceph.accept("c1", "a");
    late.await();
    ceph.settle();
    late.release();
    // The client sends its releases every few seconds.
    ceph.within(WATCH, () -> !countsCap(ceph, "c", directory));
    return hasUnknownCap(ceph, "c", directory);
  }

  private static void connectToRank1(LabCluster ceph) {
    ceph.accept("c1", "b");
    ceph.awaitSent("b", "c1", CAPS_IMPORT);
    ceph.pass(1);
  }

  /// Opens `/a/f` at `c1`, and returns its inode number.
  private static long openFile(LabCluster ceph) {
    ceph.client("c1").open("/a/f");
    return ceph.client("c1").stat("/a/f");
  }

  /// Returns the entry for an inode in the cache of `c1`.
  private static JsonNode cached(LabCluster ceph, long inode) {
    return ceph.askClient("c1", "dump_cache").findParents("caps").stream()
        .filter(it -> it.has("ino") && Long.decode(it.path("ino").asString()) == inode)
        .findFirst()
        .orElseThrow(
            () -> new PlanBlockedException("the client has dropped an open file from its cache"));
  }

  private static boolean hasCapAtRank1(LabCluster ceph, long inode) {
    return cached(ceph, inode)
        .path("caps")
        .valueStream()
        .anyMatch(cap -> cap.path("mds").asInt() == 1);
  }

  /// Whether a daemon counts a cap of `c1` on an inode.
  private static boolean countsCap(LabCluster ceph, String daemon, long inode) {
    return ceph.mds(daemon)
        .inode(inode)
        .path("client_caps")
        .valueStream()
        .anyMatch(cap -> cap.required("client_id").asLong() == ceph.client("c1").id());
  }

  private static Optional<String> lacksAuthCap(LabCluster ceph, long file) {
    var inode = cached(ceph, file);
    return symptomIf(
        !inode.path("caps").isEmpty() && !inode.has("auth_cap"),
        "the client has a cap on an inode in use, but no auth cap");
  }

  private static Optional<String> hasUnknownCap(LabCluster ceph, String rank1, long inode) {
    ceph.settle();
    return symptomIf(
        !ceph.within(WATCH, () -> !hasCapAtRank1(ceph, inode) || countsCap(ceph, rank1, inode)),
        "the client keeps a cap from rank 1, which does not know that cap");
  }
}
