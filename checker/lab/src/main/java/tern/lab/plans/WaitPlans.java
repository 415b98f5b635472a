package tern.lab.plans;

import static tern.lab.cluster.LabCluster.WATCH;
import static tern.lab.plans.Recipes.exportUntilAck;
import static tern.lab.plans.Recipes.hangs;
import static tern.lab.relay.MessageType.CAPS_REVOKE;
import static tern.lab.relay.MessageType.EXPORT_DISCOVER;
import static tern.lab.relay.MessageType.EXPORT_FINISH;
import static tern.lab.relay.MessageType.PEER_REQUEST;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.lab.cluster.HoldHandle;
import tern.lab.cluster.LabCluster;

/// Plans in which an export waits in the queue or in its freeze, and nothing ends the wait.
final class WaitPlans {
  /// A value of `mds_max_export_size` that is too small for two directories of twelve files.
  private static final int EXPORT_SIZE = 10_000;

  private WaitPlans() {}

  static List<Plan> all() {
    return List.of(
        Plan.of("paused-queue", WaitPlans::pausedQueue)
            .order("The limit mds_max_export_size is 0 for a moment, while an export is queued.")
            .control("The limit does not change.")
            .otherMeans(
                "The queued export is the rest of a large export. The plan holds the first part's"
                    + " ack while it lowers the limit."),
        Plan.of("unheard-queue", WaitPlans::unheardQueue)
            .order("An export is queued behind another, whose importer dies.")
            .control("The importer lives.")
            .otherMeans(
                "The queued export is that of /b to rank 2, and the importer dies after it has got"
                    + " the subtree."),
        Plan.of("crossed-requests", WaitPlans::crossedRequests)
            .order(
                "Two ranks export to each other while a rename at each needs a pin at the other.")
            .control("The timeout mds_freeze_tree_timeout is short enough to expire.")
            .otherMeans("The two ranks are 1 and 2, not 0 and 1."),
        Plan.of("unanswered-revoke", WaitPlans::unansweredRevoke)
            .order("An export freezes a subtree in which one file waits for a silent client.")
            .control("There is no export.")
            .otherMeans("The plan holds a cap revoke to keep the lock that the trace takes."));
  }

  /// Returns the given paths, and twelve files in each of the given directories.
  private static String[] files(List<String> paths, String... directories) {
    var files = new ArrayList<>(paths);
    for (var directory : directories) {
      IntStream.range(0, 12).forEach(i -> files.add(directory + "/" + i));
    }
    return files.toArray(String[]::new);
  }

  private static Optional<String> pausedQueue(LabCluster ceph) {
    ceph.configure("mds_max_export_size", EXPORT_SIZE);
    ceph.start(/* ranks= */ 2, /* clients= */ 0, files(List.of("/b/f"), "/a/x", "/a/y"));
    var firstPart = exportUntilAck(ceph);
    if (!ceph.isControl()) {
      ceph.mds("a").set("mds_max_export_size", 0);
    }
    firstPart.release();
    ceph.awaitSent("a", "b", EXPORT_FINISH);
    ceph.pass(1);
    ceph.mds("a").set("mds_max_export_size", EXPORT_SIZE);
    return waitsInQueue(ceph, "/a", "/b", "b", 1);
  }

  private static Optional<String> unheardQueue(LabCluster ceph) {
    ceph.configure("mds_max_export_size", EXPORT_SIZE);
    var large = IntStream.range(0, 25).mapToObj(i -> "/a/" + i);
    var paths = Stream.concat(Stream.of("/c/f", "/a/b/f"), large).toList();
    ceph.start(/* ranks= */ 3, /* clients= */ 0, files(paths, "/b/x", "/b/y"));
    // Rank 2 becomes a bystander of /a, whose export takes all the room.
    ceph.mds("a").move("/a/b", 2);
    var ack = exportUntilAck(ceph);
    // One part of /b moves, and the rest is queued.
    ceph.mds("a").move("/b", 2);
    if (ceph.isControl()) {
      ack.release();
    } else {
      ceph.replace(1);
      ceph.awaitState(1, "active");
    }
    return waitsInQueue(ceph, "/b", "/c", "c", 2);
  }

  /// Returns the symptom if rank 0 exports `queued` only when it is asked to export `other`. That
  /// the export then happens shows that it was still in the queue.
  private static Optional<String> waitsInQueue(
      LabCluster ceph, String queued, String other, String importer, int rank) {
    if (ceph.within(WATCH, () -> ceph.mds(importer).owns(queued))) {
      return Optional.empty();
    }
    ceph.mds("a").export(other, rank);
    ceph.until("the export of " + queued, () -> ceph.mds(importer).owns(queued));
    return Optional.of(
        "%s stays in the export queue until %s is exported".formatted(queued, other));
  }

  private static Optional<String> crossedRequests(LabCluster ceph) {
    if (ceph.isControl()) {
      ceph.configure("mds_freeze_tree_timeout", 2);
    }
    ceph.start(/* ranks= */ 3, /* clients= */ 2, "/a/x/f", "/a/y/f", "/b/x/f", "/b/y/f");
    ceph.mds("a").move("/a", 1);
    ceph.mds("a").move("/b", 2);
    // A rename onto a directory fails, but leaves each rank with the replicas that it needs.
    ceph.client("c1").begin("rename", "/a/x/f", "/b/y").error();
    ceph.client("c2").begin("rename", "/b/x/f", "/a/y").error();
    ceph.pass(1);
    var pins = List.of(ceph.hold("b", "c", PEER_REQUEST), ceph.hold("c", "b", PEER_REQUEST));
    var one = ceph.client("c1").begin("rename", "/a/x/f", "/b/y/h");
    var other = ceph.client("c2").begin("rename", "/b/x/f", "/a/y/h");
    pins.forEach(HoldHandle::await);
    ceph.mds("b").export("/a", 2);
    ceph.mds("c").export("/b", 1);
    ceph.awaitSent("b", "c", EXPORT_DISCOVER);
    ceph.awaitSent("c", "b", EXPORT_DISCOVER);
    pins.forEach(HoldHandle::release);
    return hangs(
        ceph,
        () -> one.isDone() || other.isDone(),
        () -> ceph.mds("b").isFreezing("/a") && ceph.mds("c").isFreezing("/b"),
        "both subtrees keep freezing, and both renames wait");
  }

  private static Optional<String> unansweredRevoke(LabCluster ceph) {
    ceph.configure("mds_freeze_tree_timeout", 2);
    ceph.start(/* ranks= */ 2, /* clients= */ 3, "/a/b/f", "/a/d/f");
    var silent = ceph.client("c1");
    silent.call("write", silent.call("open", "/a/b/f", "w").asInt());
    ceph.client("c2").call("chdir", "/a/b");
    // After these creates, the export itself needs no cap back from c1.
    ceph.client("c3").create("/a/d/before");
    ceph.client("c3").create("/a/before");
    var revoke = ceph.hold("a", "c1", CAPS_REVOKE);
    ceph.client("c2").begin("stat", "f");
    revoke.await();
    if (!ceph.isControl()) {
      ceph.mds("a").export("/a", 1);
    }
    ceph.pass(2);
    var create = ceph.client("c3").begin("create", "/a/d/new");
    var symptom =
        hangs(
            ceph,
            create::isDone,
            () -> ceph.mds("a").isFreezing("/a"),
            "/a keeps freezing, and a create in /a/d waits until the client answers");
    if (ceph.triesRemedy()) {
      ceph.kill("c1");
    } else {
      revoke.release();
      create.value();
    }
    return symptom;
  }
}
