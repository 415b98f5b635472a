package tern.lab.plans;

import static tern.lab.relay.MessageType.BEACON_BOOT;
import static tern.lab.relay.MessageType.CAPS_EXPORT;
import static tern.lab.relay.MessageType.CAPS_IMPORT;
import static tern.lab.relay.MessageType.EXPORT_ACK;
import static tern.lab.relay.MessageType.EXPORT_DIR;

import java.util.ArrayList;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import tern.lab.cluster.ClientProcess;
import tern.lab.cluster.HoldHandle;
import tern.lab.cluster.LabCluster;
import tern.lab.cluster.MdsDaemon;
import tern.lab.cluster.PlanBlockedException;

/// Sequences of steps that several plans share.
final class Recipes {
  /// The line that an importer logs when it has submitted an import to its journal.
  static final String IMPORT_SUBMITTED = "handle_export_dir did ";

  private static final int MOUNT_ATTEMPTS = 40;
  private static final int STANDBYS = 3;

  private Recipes() {}

  static Optional<String> symptomIf(boolean seen, String symptom) {
    return seen ? Optional.of(symptom) : Optional.empty();
  }

  /// Releases a hold in the control run only.
  static void releaseInControl(LabCluster ceph, HoldHandle hold) {
    if (ceph.isControl()) {
      hold.release();
      ceph.pass(1);
    }
  }

  /// Refuses the connections from one process to another. The control run accepts them.
  static void refuseExceptInControl(LabCluster ceph, String from, String to) {
    if (ceph.isControl()) {
      ceph.accept(from, to);
    } else {
      ceph.refuse(from, to);
    }
  }

  /// Lets enough ticks pass for the scatter locks to come to rest.
  static void awaitScatterLocks(LabCluster ceph) {
    ceph.pass(12);
  }

  /// Whether a rank has a daemon that is past the replay of its journal.
  static boolean hasReplayed(LabCluster ceph, int rank) {
    return !ceph.isIn(rank, LabCluster.NONE, "replay");
  }

  /// Keeps a daemon from returning as a standby after its rank has stopped.
  static void retire(LabCluster ceph, String name) {
    ceph.hold(name, "mon", BEACON_BOOT);
  }

  /// Kills the daemons of several ranks at once, and gives each rank to a new standby, in order.
  static void replaceTogether(LabCluster ceph, int... ranks) {
    IntStream.of(ranks).mapToObj(rank -> ceph.holder(rank).name()).toList().forEach(ceph::kill);
    IntStream.of(ranks).forEach(ceph::fail);
    for (int rank : ranks) {
      ceph.standby();
      ceph.until("a daemon for rank " + rank, () -> !ceph.state(rank).equals(LabCluster.NONE));
    }
  }

  /// Whether the client `c2` finds the file `saved` in a directory.
  static boolean hasSavedFile(LabCluster ceph, String directory) {
    var client = ceph.client("c2");
    if (!client.hasMounted()) {
      client.mount();
    }
    return client.call("names", directory).toString().contains("saved");
  }

  /// Has a daemon drop all that it can from its cache, and then gives the cache room again.
  static void trimNow(LabCluster ceph, String name) {
    ceph.mds(name).trimCache();
    // The cache is trimmed once a second, and a subtree's root may go a pass before its parent.
    ceph.pass(3);
    ceph.mds(name).enlargeCache();
  }

  /// Begins an export of `/a` to a rank, and waits until `hold` catches a message. Returns `hold`.
  static HoldHandle exportUntil(LabCluster ceph, String exporter, int rank, HoldHandle hold) {
    ceph.mds(exporter).export("/a", rank);
    hold.await();
    return hold;
  }

  /// Exports `/a` from `a` to rank 1 until the import is durable, and holds the importer's ack.
  static HoldHandle exportUntilAck(LabCluster ceph) {
    return exportUntil(ceph, "a", 1, ceph.hold("b", "a", EXPORT_ACK));
  }

  /// Has rank 0 die while rank 1 journals an import of `/a`, in which `c1` has a file open. In the
  /// control, rank 0 dies before rank 1 gets the subtree.
  static void reverseImportBeforeItIsDurable(LabCluster ceph) {
    ceph.client("c1").open("/a/f");
    var subtree = exportUntil(ceph, "a", 1, ceph.hold("a", "b", EXPORT_DIR));
    var journal = ceph.holdAll("b", "osd");
    if (!ceph.isControl()) {
      subtree.release();
      ceph.mds("b").awaitLog(IMPORT_SUBMITTED);
    }
    ceph.kill("a");
    ceph.fail(0);
    ceph.mds("b").awaitMap();
    journal.release();
    ceph.standby();
    ceph.awaitState(0, "active");
    ceph.settle();
  }

  /// Starts two ranks, and a client that has a session with each and has `/a/f` open.
  static void startWithSessionsAtBothRanks(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 1, "/a/f", "/b/f");
    ceph.mds("a").move("/b", 1);
    ceph.client("c1").stat("/b/f");
    ceph.client("c1").open("/a/f");
  }

  /// Starts a cluster in which rank 0 dies when rank 1's import of `/a` is durable, but not yet
  /// acknowledged. In the control, rank 0 dies after the export.
  static void reverseDurableImport(LabCluster ceph) {
    startWithSessionsAtBothRanks(ceph);
    releaseInControl(ceph, exportUntilAck(ceph));
    ceph.replace(0);
    ceph.awaitState(0, "active");
    ceph.settle();
  }

  /// Whether a daemon has an inode pinned for an import of its caps.
  static boolean isPinnedByImport(MdsDaemon daemon, long inode) {
    return daemon.inode(inode).path("pins").path("importingcaps").asInt(0) > 0;
  }

  /// Starts two ranks and a client that has caps on replicas at rank 1, but no session with rank 0.
  static ClientProcess startWithClientOfRank1(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 0, "/a/b/f");
    ceph.mds("a").move("/a/b", 1);
    return mountAtRank1(ceph, "/a/b/f");
  }

  /// Mounts `c1` and has it look a path up, without a session with rank 0.
  static ClientProcess mountAtRank1(LabCluster ceph, String path) {
    var client = ceph.client("c1");
    // A client sends its first request to a random rank.
    for (int attempt = 0; attempt < MOUNT_ATTEMPTS; attempt++) {
      client.mount();
      client.stat(path);
      if (ceph.mds("a").session(client).isEmpty()) {
        return client;
      }
      client.call("unmount");
    }
    throw new PlanBlockedException("every mount has opened a session with rank 0");
  }

  /// Returns the symptom if rank 1 takes caps from `c1`, and rank 0 has no session to grant them
  /// in.
  static Optional<String> losesCaps(LabCluster ceph, String rank0, String rank1) {
    ceph.awaitSent(rank1, "c1", CAPS_EXPORT);
    return symptomIf(
        !ceph.within(LabCluster.WATCH, () -> ceph.sent(rank0, "c1", CAPS_IMPORT) > 0)
            && ceph.mds(rank0).session(ceph.client("c1")).isEmpty(),
        "rank 1 takes caps from the client, and rank 0 grants none in their place");
  }

  /// Waits until a recovering rank is past the state reconnect. Lets the rank's timeout expire only
  /// when the cluster is idle, so that it never evicts a client that is merely slow.
  static void finishReconnect(LabCluster ceph, MdsDaemon daemon, int rank) {
    ceph.until(
        "the reconnect of rank " + rank,
        () -> ceph.isIn(rank, "reconnect", "rejoin", "clientreplay", "active"));
    if (!ceph.within(3, () -> !ceph.state(rank).equals("reconnect"))) {
      daemon.set("mds_reconnect_timeout", 1);
    }
  }

  /// Returns the symptom if a wait does not end, and Ceph's own state shows the finding's cause. A
  /// wait without that cause blocks the run.
  static Optional<String> hangs(
      LabCluster ceph, BooleanSupplier ends, BooleanSupplier cause, String symptom) {
    if (ceph.within(LabCluster.WATCH, ends)) {
      return Optional.empty();
    } else if (cause.getAsBoolean()) {
      return Optional.of(symptom);
    }
    ceph.until("the end of a wait that does not have the finding's cause", ends);
    return Optional.empty();
  }

  /// Returns the symptom if a rank waits in resolve, and its log says that it lacks a resolve.
  static Optional<String> waitsForResolve(LabCluster ceph, MdsDaemon daemon, int rank) {
    ceph.until("the replay of rank " + rank, () -> hasReplayed(ceph, rank));
    return hangs(
        ceph,
        () -> ceph.state(rank).equals("active"),
        () ->
            ceph.state(rank).equals("resolve") && !daemon.hasLogged("maybe_resolve_finish got all"),
        "rank %s stays in the state resolve: it lacks another rank's resolve".formatted(rank));
  }

  /// Fails a dead rank, and gives it to one standby after another. Returns the symptom if they all
  /// die.
  static Optional<String> killsEachStandby(
      LabCluster ceph, int rank, Function<String, Optional<String>> death) {
    var deaths = new ArrayList<String>();
    while (deaths.size() < STANDBYS) {
      ceph.fail(rank);
      var name = ceph.standby().name();
      ceph.until(
          "the recovery of rank " + rank,
          () -> !ceph.isRunning(name) || ceph.state(rank).equals("active"));
      var symptom = ceph.isRunning(name) ? Optional.<String>empty() : death.apply(name);
      if (symptom.isEmpty()) {
        return deaths.stream().findFirst();
      }
      deaths.add(symptom.get());
    }
    return Optional.of("three standbys in a row die; " + deaths.getFirst());
  }
}
