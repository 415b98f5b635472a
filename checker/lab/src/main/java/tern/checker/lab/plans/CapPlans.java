package tern.checker.lab.plans;

import static tern.checker.lab.cluster.Cluster.WATCH;
import static tern.checker.lab.plans.Delay.capDelivery;
import static tern.checker.lab.plans.Delay.delivery;
import static tern.checker.lab.plans.Delay.journal;
import static tern.checker.lab.plans.Recipes.exportUntilAck;
import static tern.checker.lab.plans.Recipes.isPinnedByImport;
import static tern.checker.lab.plans.Recipes.reverseDurableImport;
import static tern.checker.lab.plans.Recipes.reverseImportBeforeItIsDurable;
import static tern.checker.lab.plans.Recipes.startWithClientOfRank1;
import static tern.checker.lab.plans.Recipes.symptomIf;
import static tern.checker.lab.relay.Message.CAPS_EXPORT;
import static tern.checker.lab.relay.Message.CAPS_IMPORT;
import static tern.checker.lab.relay.Message.EXPORT_ACK;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tern.checker.lab.cluster.Cluster;

/// Plans in which a migration or a recovery loses, duplicates or misdirects a client's cap.
final class CapPlans {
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
        Plan.of("third-export", CapPlans::thirdExport)
            .order("A subtree moves three times before a client has connected to the other rank.")
            .control("The client connects at once.")
            .delays(capDelivery(CAPS_IMPORT, 1), capDelivery(CAPS_EXPORT, 0)));
  }

  private static Optional<String> keptCap(Cluster c) {
    reverseDurableImport(c);
    long file = c.client("c1").stat("/a/f");
    c.pass(3);
    return symptomIf(
        Stream.of("b", "c").allMatch(name -> !c.mds(name).inode(file).path("client_caps").isEmpty())
            && isPinnedByImport(c.mds("b"), file),
        "both ranks count the client's cap on /a/f");
  }

  private static Optional<String> keptFile(Cluster c) {
    c.start(2, 1, "/a/f");
    reverseImportBeforeItIsDurable(c);
    long file = c.client("c1").stat("/a/f");
    return symptomIf(
        !c.within(WATCH, () -> !isPinnedByImport(c.mds("b"), file)),
        "rank 1 keeps the pin importingcaps on /a/f after the import is reversed");
  }

  private static Optional<String> capAtDeadRank(Cluster c) {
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

  private static Optional<String> refusedCap(Cluster c) {
    var client = startWithClientOfRank1(c);
    if (c.isControl()) {
      client.create("/f");
      client.stat("/a/b/f");
    }
    c.replace(1);
    c.awaitState(1, "active");
    c.awaitSent("c", "c1", CAPS_EXPORT);
    return symptomIf(
        !c.within(WATCH, () -> c.sent("a", "c1", CAPS_IMPORT) > 0),
        "rank 1 takes caps from the client, and rank 0 grants none in their place");
  }

  private static Optional<String> thirdExport(Cluster c) {
    c.start(2, 1, "/a/f");
    c.client("c1").open("/a/f");
    long file = c.client("c1").stat("/a/f");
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
    var cache = c.askClient("c1", "dump_cache");
    return cache.findParents("caps").stream()
        .filter(inode -> inode.has("ino") && Long.decode(inode.path("ino").asString()) == file)
        .filter(inode -> !inode.path("caps").isEmpty() && !inode.has("auth_cap"))
        .findFirst()
        .map(_ -> "the client has a cap on /a/f, but no auth cap");
  }
}
