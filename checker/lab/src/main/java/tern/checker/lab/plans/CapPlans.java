package tern.checker.lab.plans;

import static tern.checker.lab.cluster.LabCluster.WATCH;
import static tern.checker.lab.plans.Delay.capDelivery;
import static tern.checker.lab.plans.Delay.delivery;
import static tern.checker.lab.plans.Delay.journal;
import static tern.checker.lab.plans.Recipes.exportUntil;
import static tern.checker.lab.plans.Recipes.exportUntilAck;
import static tern.checker.lab.plans.Recipes.hangs;
import static tern.checker.lab.plans.Recipes.isPinnedByImport;
import static tern.checker.lab.plans.Recipes.losesCaps;
import static tern.checker.lab.plans.Recipes.mountAtRank1;
import static tern.checker.lab.plans.Recipes.releaseInControl;
import static tern.checker.lab.plans.Recipes.reverseDurableImport;
import static tern.checker.lab.plans.Recipes.reverseImportBeforeItIsDurable;
import static tern.checker.lab.plans.Recipes.startWithClientOfRank1;
import static tern.checker.lab.plans.Recipes.startWithSessionsAtBothRanks;
import static tern.checker.lab.plans.Recipes.symptomIf;
import static tern.checker.lab.relay.MessageType.CAPS_EXPORT;
import static tern.checker.lab.relay.MessageType.CAPS_IMPORT;
import static tern.checker.lab.relay.MessageType.EXPORT_ACK;
import static tern.checker.lab.relay.MessageType.EXPORT_CAPS;
import static tern.checker.lab.relay.MessageType.EXPORT_CAPS_ACK;
import static tern.checker.lab.relay.MessageType.EXPORT_DIR;
import static tern.checker.lab.relay.MessageType.EXPORT_FINISH;

import java.util.List;
import java.util.Optional;
import tern.checker.lab.cluster.LabCluster;
import tern.checker.lab.cluster.PlanBlockedException;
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

  private static Optional<String> keptCap(LabCluster c) {
    reverseDurableImport(c);
    long file = c.client("c1").stat("/a/f");
    c.pass(3);
    return symptomIf(
        countsCap(c, "b", file) && countsCap(c, "c", file) && isPinnedByImport(c.mds("b"), file),
        "both ranks count the client's cap on /a/f");
  }

  private static Optional<String> keptFile(LabCluster c) {
    c.start(2, 1, "/a/f");
    reverseImportBeforeItIsDurable(c);
    long file = c.client("c1").stat("/a/f");
    return symptomIf(
        !c.within(WATCH, () -> !isPinnedByImport(c.mds("b"), file)),
        "rank 1 keeps the pin importingcaps on /a/f after the import is reversed");
  }

  private static Optional<String> capAtDeadRank(LabCluster c) {
    c.start(2, 1, "/a/f");
    c.client("c1").open("/a/f");
    var ack = exportUntilAck(c);
    var journal = c.hold("a", "osd");
    ack.release();
    c.mds("a").awaitLog("handle_export_ack");
    c.kill("b");
    c.fail(1);
    if (c.isControl()) {
      c.standby();
      c.awaitState(1, "resolve");
    }
    c.mds("a").awaitMap();
    long epoch = c.epoch();
    c.until("the map at c1", () -> c.askClient("c1", "status").path("mds_epoch").asLong() >= epoch);
    journal.release();
    c.awaitSent("a", "c1", CAPS_EXPORT);
    return c.diesWith("c1", "map::at").map(death -> death + " when it learns where its cap is");
  }

  private static Optional<String> refusedCap(LabCluster c) {
    var client = startWithClientOfRank1(c);
    if (c.isControl()) {
      client.create("/f");
      client.stat("/a/b/f");
    }
    c.replace(1);
    c.awaitState(1, "active");
    return losesCaps(c, "a", "c");
  }

  private static Optional<String> thirdExport(LabCluster c) {
    c.start(2, 1, "/a/f");
    long file = openFile(c);
    c.refuse("c1", "b", !c.isControl());
    c.mds("a").move("/a", 1);
    c.mds("b").move("/a", 0);
    var firstImport = c.hold("b", "c1");
    var thirdExport = c.hold("a", "c1", CAPS_EXPORT);
    c.hold("b", "c1", CAPS_EXPORT);
    c.mds("a").move("/a", 1);
    c.refuse("c1", "b", false);
    firstImport.await();
    c.settle();
    firstImport.release();
    c.settle();
    thirdExport.release();
    c.settle();
    return lacksAuthCap(c, file);
  }

  private static Optional<String> noAuthCap(LabCluster c) {
    c.start(2, 2, "/a/f");
    long file = openFile(c);
    c.refuse("c1", "b", true);
    c.mds("a").move("/a", 1);
    c.mds("b").move("/a", 0);
    var late = c.hold("b", "c1");
    c.refuse("c1", "b", false);
    late.await();
    releaseInControl(c, late);
    c.replace(0);
    c.awaitState(0, "active");
    // A writer makes rank 0 revoke part of the cap, which raises the cap's sequence number.
    c.client("c2").call("open", "/a/f", "w");
    c.settle();
    late.release();
    c.settle();
    return lacksAuthCap(c, file);
  }

  private static Optional<String> overtakenCap(LabCluster c) {
    c.start(3, 1, "/a/f");
    long file = openFile(c);
    c.refuse("c1", "b", !c.isControl());
    c.refuse("c1", "c", !c.isControl());
    c.mds("a").move("/a", 1);
    c.mds("b").move("/a", 2);
    c.mds("c").move("/a", 1);
    c.mds("b").move("/a", 0);
    var last = c.hold("c", "c1");
    c.refuse("c1", "b", false);
    c.refuse("c1", "c", false);
    c.awaitSent("c", "c1", CAPS_EXPORT);
    c.settle();
    last.release();
    return hasUnknownCap(c, "b", file);
  }

  private static Optional<String> lateCap(LabCluster c) {
    startWithSessionsAtBothRanks(c);
    long file = c.client("c1").stat("/a/f");
    c.hold("b", "c1", CAPS_IMPORT);
    var news = c.hold("a", "c1", CAPS_EXPORT);
    c.mds("a").move("/a", 1);
    news.await();
    releaseInControl(c, news);
    c.replace(1);
    c.awaitState(1, "active");
    c.settle();
    news.release();
    return hasUnknownCap(c, "c", file);
  }

  /// Has rank 1 recover and import `/a`, in which `c1` has a file open. The client gets the map of
  /// that recovery only during the import. Returns the file's inode number.
  private static long reconnectDuringImport(LabCluster c) {
    c.start(2, 1, "/a/f");
    long file = openFile(c);
    var maps = c.hold("mon", "c1");
    c.replace(1);
    c.awaitState(1, "active");
    c.settle();
    releaseInControl(c, maps);
    var finish = exportUntil(c, "a", 1, "a", "c", EXPORT_FINISH);
    c.settle();
    maps.release();
    c.pass(3);
    finish.release();
    c.settle();
    return file;
  }

  private static Optional<String> deniedCap(LabCluster c) {
    long file = reconnectDuringImport(c);
    return symptomIf(
        !c.within(WATCH, () -> hasCapAtRank1(c, file) || !countsCap(c, "c", file))
            && c.mds("c").hasLogged(DENIES_RECONNECT),
        "rank 1 denies the reconnect, and counts a cap on /a/f that the client has lost");
  }

  private static Optional<String> deniedFlush(LabCluster c) {
    reconnectDuringImport(c);
    c.mds("c").export("/a", 0);
    return hangs(
        c,
        () -> c.sent("c", "a", EXPORT_FINISH) > 0,
        () ->
            c.mds("c").hasLogged(DENIES_RECONNECT)
                && c.mds("c").hasLogged("flushmsg")
                && c.sent("c", "a", EXPORT_DIR) == 0,
        "/a stays frozen: the client does not answer the exporter's flush");
  }

  /// Starts three ranks. The client `c1` has caps on the directory `/a/d` from rank 0, which owns
  /// the inode, and from rank 2, which has a replica. Returns the inode's number.
  private static long startWithCapOnReplica(LabCluster c) {
    c.start(3, 2, "/a/d/f");
    c.mds("a").move("/a/d", 2);
    c.client("c1").call("chdir", "/a/d");
    c.client("c1").create("g");
    return c.client("c1").stat(".");
  }

  /// Sets a quota on `/a/d`, which makes the inode's owner gather the caps from rank 2.
  private static void gatherCaps(LabCluster c) {
    c.client("c2").begin("quota", "/a/d");
    c.awaitSent("c", "b", EXPORT_CAPS);
    c.settle();
  }

  private static Optional<String> gatheredFirst(LabCluster c) {
    long directory = startWithCapOnReplica(c);
    c.hold("b", "c1", CAPS_IMPORT);
    var news = c.hold("a", "c1", CAPS_EXPORT);
    c.mds("a").move("/a", 1);
    releaseInControl(c, news);
    gatherCaps(c);
    news.release();
    c.settle();
    return lacksAuthCap(c, directory);
  }

  private static Optional<String> lateImport(LabCluster c) {
    startWithCapOnReplica(c);
    c.refuse("c1", "b", true);
    c.mds("a").move("/a", 1);
    c.mds("b").move("/a", 0);
    c.hold("a", "c1", CAPS_EXPORT);
    c.mds("a").move("/a", 1);
    if (c.isControl()) {
      connectToRank1(c);
    }
    gatherCaps(c);
    connectToRank1(c);
    return c.abortsIn("c1", "add_update_cap");
  }

  private static Optional<String> lateCapsAck(LabCluster c) {
    startWithCapOnReplica(c);
    // Rank 2 keeps its replica only for the client's cap.
    c.mds("c").move("/a/d", 0);
    c.mds("c").flushJournal();
    // A rank acknowledges only the caps of clients that have not connected to it.
    c.refuse("c1", "b", true);
    c.mds("a").move("/a", 1);
    var ack = c.hold("b", "c", EXPORT_CAPS_ACK);
    gatherCaps(c);
    ack.await();
    releaseInControl(c, ack);
    c.kill("c1");
    c.mds("c").evict(c.client("c1"));
    c.until("the eviction at rank 2", () -> c.mds("c").session(c.client("c1")).isEmpty());
    c.mds("c").trimCache();
    c.pass(3);
    c.mds("b").move("/a", 0);
    c.mds("a").move("/a", 2);
    ack.release();
    return c.abortsIn("c", "handle_export_caps_ack");
  }

  private static Optional<String> reusedCap(LabCluster c) {
    c.start(2, 2, "/a/b/f");
    c.client("c1").call("unmount");
    c.mds("a").move("/a/b", 1);
    // Rank 1 numbers the caps on /, /a and /a/b in a row. After its recovery it counts on from the
    // newest cap that the client still has.
    var client = mountAtRank1(c, "/a/b");
    c.refuse("c1", "a", true);
    client.call("chdir", "/a");
    client.open("b");
    long directory = client.stat("b");
    if (c.isControl()) {
      client.open("b/f");
    }
    // After this change, the export needs no cap on /a back from c1.
    c.client("c2").call("mkdir", "/a/new");
    c.client("c2").call("quota", "/a/b");
    c.awaitSent("b", "c1", CAPS_EXPORT);
    c.client("c2").call("unmount");
    c.replace(1);
    c.awaitState(1, "active");
    c.settle();
    c.mds("a").move("/a", 1);
    var late = c.hold("a", "c1");
    c.refuse("c1", "a", false);
    late.await();
    c.settle();
    late.release();
    // The client sends its releases every few seconds.
    c.within(WATCH, () -> !countsCap(c, "c", directory));
    return hasUnknownCap(c, "c", directory);
  }

  private static void connectToRank1(LabCluster c) {
    c.refuse("c1", "b", false);
    c.awaitSent("b", "c1", CAPS_IMPORT);
    c.pass(1);
  }

  /// Opens `/a/f` at `c1`, and returns its inode number.
  private static long openFile(LabCluster c) {
    c.client("c1").open("/a/f");
    return c.client("c1").stat("/a/f");
  }

  /// Returns the entry for an inode in the cache of `c1`.
  private static JsonNode cached(LabCluster c, long inode) {
    return c.askClient("c1", "dump_cache").findParents("caps").stream()
        .filter(it -> it.has("ino") && Long.decode(it.path("ino").asString()) == inode)
        .findFirst()
        .orElseThrow(
            () -> new PlanBlockedException("the client has dropped an open file from its cache"));
  }

  private static boolean hasCapAtRank1(LabCluster c, long inode) {
    return cached(c, inode)
        .path("caps")
        .valueStream()
        .anyMatch(cap -> cap.path("mds").asInt() == 1);
  }

  /// Whether a daemon counts a cap of `c1` on an inode.
  private static boolean countsCap(LabCluster c, String daemon, long inode) {
    return c.mds(daemon)
        .inode(inode)
        .path("client_caps")
        .valueStream()
        .anyMatch(cap -> cap.required("client_id").asLong() == c.client("c1").id());
  }

  private static Optional<String> lacksAuthCap(LabCluster c, long file) {
    var inode = cached(c, file);
    return symptomIf(
        !inode.path("caps").isEmpty() && !inode.has("auth_cap"),
        "the client has a cap on an inode in use, but no auth cap");
  }

  private static Optional<String> hasUnknownCap(LabCluster c, String rank1, long inode) {
    c.settle();
    return symptomIf(
        !c.within(WATCH, () -> !hasCapAtRank1(c, inode) || countsCap(c, rank1, inode)),
        "the client keeps a cap from rank 1, which does not know that cap");
  }
}
