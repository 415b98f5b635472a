package tern.lab.plans;

import static tern.lab.cluster.LabCluster.WATCH;
import static tern.lab.plans.Delay.journal;
import static tern.lab.plans.Recipes.exportUntil;
import static tern.lab.plans.Recipes.exportUntilAck;
import static tern.lab.plans.Recipes.hasSavedFile;
import static tern.lab.plans.Recipes.releaseInControl;
import static tern.lab.plans.Recipes.replaceTogether;
import static tern.lab.plans.Recipes.symptomIf;
import static tern.lab.relay.MessageType.EXPORT_FINISH;
import static tern.lab.relay.MessageType.RESOLVE;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import tern.lab.cluster.LabCluster;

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
  private static void importTwice(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 1, "/a/f");
    exportUntilAck(ceph);
    var journal = ceph.holdAll("b", "osd");
    ceph.replace(0);
    journal.await();
    // With the repair AwaitReversal, the recovery waits for the reversal. The plan then goes on, so
    // that its failures test the repair.
    if (!ceph.within(WATCH, () -> ceph.isIn(0, "active"))) {
      journal.release();
    }
    ceph.awaitState(0, "active");
    ceph.settle();
    releaseInControl(ceph, journal);
    ceph.client("c1").call("save", "/a", "saved");
    ceph.client("c1").call("unmount");
    exportUntil(ceph, "d", 2, ceph.hold("d", "c", EXPORT_FINISH));
  }

  private static Optional<String> noOwner(LabCluster ceph) {
    importTwice(ceph);
    replaceTogether(ceph, 1, 2);
    if (ceph.diesWith("f", FIRST_DEATH).isEmpty()) {
      return losesFile(ceph);
    }
    ceph.mds("e").awaitLog(CONCEDES);
    ceph.mds("f").awaitLog(CONCEDES);
    replaceTogether(ceph, 0, 1, 2);
    return ceph.abortsIn("g", SECOND_DEATH)
        .flatMap(_ -> Recipes.killsEachStandby(ceph, 0, name -> ceph.abortsIn(name, SECOND_DEATH)))
        .map("both importers concede /a; after a restart of all ranks, "::concat);
  }

  private static Optional<String> staleOwner(LabCluster ceph) {
    importTwice(ceph);
    ceph.hold("f", "e", RESOLVE);
    replaceTogether(ceph, 1, 2);
    ceph.mds("f").awaitLog("ambiguous import auth");
    ceph.pass(2);
    ceph.replace(1);
    ceph.diesWith("f", FIRST_DEATH);
    replaceTogether(ceph, 0, 1, 2);
    return losesFile(ceph);
  }

  /// Waits for all ranks, and returns the symptom if a new client misses the saved file.
  private static Optional<String> losesFile(LabCluster ceph) {
    IntStream.range(0, 3).forEach(rank -> ceph.awaitState(rank, "active"));
    boolean kept = hasSavedFile(ceph, "/a");
    ceph.step(kept ? "/a/saved exists" : "/a/saved is missing");
    return symptomIf(!kept, "all ranks are active, but /a/saved, which was fsynced, is gone");
  }
}
