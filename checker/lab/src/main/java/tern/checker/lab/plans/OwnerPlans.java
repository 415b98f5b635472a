package tern.checker.lab.plans;

import static tern.checker.lab.plans.Delay.journal;
import static tern.checker.lab.plans.Recipes.exportUntil;
import static tern.checker.lab.plans.Recipes.exportUntilAck;
import static tern.checker.lab.plans.Recipes.releaseInControl;
import static tern.checker.lab.plans.Recipes.symptomIf;
import static tern.checker.lab.relay.MessageType.EXPORT_FINISH;
import static tern.checker.lab.relay.MessageType.RESOLVE;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import tern.checker.lab.cluster.LabCluster;

/// Plans in which two journals end with an ambiguous import of the same subtree.
final class OwnerPlans {
  private static final String CONCEDES = "ambiguous import auth known, must not be me";
  private static final String FIRST_DEATH = "open_undef_inodes_dirfrags";
  private static final String SECOND_DEATH = "rejoin_send_rejoins";
  private static final String CONTROL =
      "The same ranks fail, but the reversal is durable before the second export.";

  private OwnerPlans() {}

  static List<Plan> all() {
    return List.of(
        Plan.of("no-owner", OwnerPlans::noOwner)
            .order(
                "Rank 0 dies during an export, so rank 1 reverses the import. Before the reversal is durable, the subtree migrates to rank 2, and both importers die. At the end, all ranks restart.")
            .control(CONTROL)
            .delays(journal("JournalSafe", 1)),
        Plan.of("stale-owner", OwnerPlans::staleOwner)
            .order(
                "As in no-owner, and a client fsyncs a file between the exports. Rank 2 concedes the subtree, but rank 1 dies again before it hears of that. At the end, all ranks restart.")
            .control(CONTROL)
            .delays(journal("JournalSafe", 1))
            .otherMeans("The plan adds a fourth failure to the trace of no-owner."));
  }

  /// Has rank 1 reverse an import of `/a`, a client save a file there, and rank 2 import `/a`.
  private static void importTwice(LabCluster c) {
    c.start(3, 1, "/a/f");
    exportUntilAck(c);
    var journal = c.hold("b", "osd");
    c.replace(0);
    c.awaitState(0, "active");
    journal.await();
    c.settle();
    releaseInControl(c, journal);
    c.client("c1").call("save", "/a", "saved");
    c.client("c1").call("unmount");
    exportUntil(c, "d", 2, "d", "c", EXPORT_FINISH);
  }

  private static Optional<String> noOwner(LabCluster c) {
    importTwice(c);
    replaceTogether(c, 1, 2);
    if (c.diesWith("f", FIRST_DEATH).isEmpty()) {
      return losesFile(c);
    }
    c.mds("e").awaitLog(CONCEDES);
    c.mds("f").awaitLog(CONCEDES);
    replaceTogether(c, 0, 1, 2);
    return c.abortsIn("g", SECOND_DEATH)
        .flatMap(_ -> Recipes.killsEachStandby(c, 0, name -> c.abortsIn(name, SECOND_DEATH)))
        .map("both importers concede /a; after a restart of all ranks, "::concat);
  }

  private static Optional<String> staleOwner(LabCluster c) {
    importTwice(c);
    c.hold("f", "e", RESOLVE);
    replaceTogether(c, 1, 2);
    c.mds("f").awaitLog("ambiguous import auth");
    c.pass(2);
    c.replace(1);
    c.diesWith("f", FIRST_DEATH);
    replaceTogether(c, 0, 1, 2);
    return losesFile(c);
  }

  private static void replaceTogether(LabCluster c, int... ranks) {
    IntStream.of(ranks).mapToObj(rank -> c.holder(rank).name()).toList().forEach(c::kill);
    IntStream.of(ranks).forEach(c::fail);
    for (int rank : ranks) {
      c.standby();
      c.until("a daemon for rank " + rank, () -> !c.state(rank).equals(LabCluster.NONE));
    }
  }

  /// Waits for all ranks, and returns the symptom if a new client misses the saved file.
  private static Optional<String> losesFile(LabCluster c) {
    IntStream.range(0, 3).forEach(rank -> c.awaitState(rank, "active"));
    boolean kept = hasSavedFile(c);
    c.step(kept ? "/a/saved exists" : "/a/saved is missing");
    return symptomIf(!kept, "all ranks are active, but /a/saved, which was fsynced, is gone");
  }

  static boolean hasSavedFile(LabCluster c) {
    var client = c.client("c2");
    if (client.id() == 0) {
      client.mount();
    }
    return client.call("names", "/a").toString().contains("saved");
  }
}
