package tern.checker.lab.plans;

import static tern.checker.lab.cluster.LabCluster.WATCH;
import static tern.checker.lab.plans.Recipes.exportUntilAck;
import static tern.checker.lab.plans.Recipes.hangs;
import static tern.checker.lab.relay.MessageType.CAPS_REVOKE;
import static tern.checker.lab.relay.MessageType.EXPORT_DISCOVER;
import static tern.checker.lab.relay.MessageType.EXPORT_FINISH;
import static tern.checker.lab.relay.MessageType.PEER_REQUEST;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.checker.lab.cluster.HoldHandle;
import tern.checker.lab.cluster.LabCluster;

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

  private static Optional<String> pausedQueue(LabCluster c) {
    c.configure("mds_max_export_size", EXPORT_SIZE);
    c.start(2, 0, files(List.of("/b/f"), "/a/x", "/a/y"));
    var firstPart = exportUntilAck(c);
    if (!c.isControl()) {
      c.mds("a").set("mds_max_export_size", 0);
    }
    firstPart.release();
    c.awaitSent("a", "b", EXPORT_FINISH);
    c.pass(1);
    c.mds("a").set("mds_max_export_size", EXPORT_SIZE);
    return waitsInQueue(c, "/a", "/b", "b", 1);
  }

  private static Optional<String> unheardQueue(LabCluster c) {
    c.configure("mds_max_export_size", EXPORT_SIZE);
    var large = IntStream.range(0, 25).mapToObj(i -> "/a/" + i);
    c.start(
        3, 0, files(Stream.concat(Stream.of("/c/f", "/a/b/f"), large).toList(), "/b/x", "/b/y"));
    // Rank 2 becomes a bystander of /a, whose export takes all the room.
    c.mds("a").move("/a/b", 2);
    var ack = exportUntilAck(c);
    // One part of /b moves, and the rest is queued.
    c.mds("a").move("/b", 2);
    if (c.isControl()) {
      ack.release();
    } else {
      c.replace(1);
      c.awaitState(1, "active");
    }
    return waitsInQueue(c, "/b", "/c", "c", 2);
  }

  /// Returns the symptom if rank 0 exports `queued` only when it is asked to export `other`. That
  /// the export then happens shows that it was still in the queue.
  private static Optional<String> waitsInQueue(
      LabCluster c, String queued, String other, String importer, int rank) {
    if (c.within(WATCH, () -> c.mds(importer).owns(queued))) {
      return Optional.empty();
    }
    c.mds("a").export(other, rank);
    c.until("the export of " + queued, () -> c.mds(importer).owns(queued));
    return Optional.of(
        "%s stays in the export queue until %s is exported".formatted(queued, other));
  }

  private static Optional<String> crossedRequests(LabCluster c) {
    if (c.isControl()) {
      c.configure("mds_freeze_tree_timeout", 2);
    }
    c.start(3, 2, "/a/x/f", "/a/y/f", "/b/x/f", "/b/y/f");
    c.mds("a").move("/a", 1);
    c.mds("a").move("/b", 2);
    // A rename onto a directory fails, but leaves each rank with the replicas that it needs.
    c.client("c1").begin("rename", "/a/x/f", "/b/y").error();
    c.client("c2").begin("rename", "/b/x/f", "/a/y").error();
    c.pass(1);
    var pins = List.of(c.hold("b", "c", PEER_REQUEST), c.hold("c", "b", PEER_REQUEST));
    var one = c.client("c1").begin("rename", "/a/x/f", "/b/y/h");
    var other = c.client("c2").begin("rename", "/b/x/f", "/a/y/h");
    pins.forEach(HoldHandle::await);
    c.mds("b").export("/a", 2);
    c.mds("c").export("/b", 1);
    c.awaitSent("b", "c", EXPORT_DISCOVER);
    c.awaitSent("c", "b", EXPORT_DISCOVER);
    pins.forEach(HoldHandle::release);
    return hangs(
        c,
        () -> one.isDone() || other.isDone(),
        () -> c.mds("b").isFreezing("/a") && c.mds("c").isFreezing("/b"),
        "both subtrees keep freezing, and both renames wait");
  }

  private static Optional<String> unansweredRevoke(LabCluster c) {
    c.configure("mds_freeze_tree_timeout", 2);
    c.start(2, 3, "/a/b/f", "/a/d/f");
    var silent = c.client("c1");
    silent.call("write", silent.call("open", "/a/b/f", "w").asInt());
    c.client("c2").call("chdir", "/a/b");
    // After these creates, the export itself needs no cap back from c1.
    c.client("c3").create("/a/d/before");
    c.client("c3").create("/a/before");
    var revoke = c.hold("a", "c1", CAPS_REVOKE);
    c.client("c2").begin("stat", "f");
    revoke.await();
    if (!c.isControl()) {
      c.mds("a").export("/a", 1);
    }
    c.pass(2);
    var create = c.client("c3").begin("create", "/a/d/new");
    var symptom =
        hangs(
            c,
            create::isDone,
            () -> c.mds("a").isFreezing("/a"),
            "/a keeps freezing, and a create in /a/d waits until the client answers");
    if (c.triesRemedy()) {
      c.kill("c1");
    } else {
      revoke.release();
      create.value();
    }
    return symptom;
  }
}
