package tern.lab.plans;

import static tern.lab.cluster.LabCluster.NONE;
import static tern.lab.plans.Delay.delivery;
import static tern.lab.plans.Delay.journal;
import static tern.lab.plans.Recipes.awaitScatterLocks;
import static tern.lab.plans.Recipes.exportUntil;
import static tern.lab.plans.Recipes.hasSavedFile;
import static tern.lab.plans.Recipes.killsEachStandby;
import static tern.lab.plans.Recipes.releaseInControl;
import static tern.lab.plans.Recipes.replaceTogether;
import static tern.lab.plans.Recipes.retire;
import static tern.lab.plans.Recipes.symptomIf;
import static tern.lab.plans.Recipes.trimNow;
import static tern.lab.relay.MessageType.BEACON_REJOIN;
import static tern.lab.relay.MessageType.CACHE_REJOIN;
import static tern.lab.relay.MessageType.CLIENT_REQUEST;
import static tern.lab.relay.MessageType.EXPORT_ACK;
import static tern.lab.relay.MessageType.EXPORT_DIR;
import static tern.lab.relay.MessageType.EXPORT_FINISH;
import static tern.lab.relay.MessageType.EXPORT_NOTIFY;
import static tern.lab.relay.MessageType.EXPORT_NOTIFY_ACK;
import static tern.lab.relay.MessageType.RESOLVE;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.lab.cluster.HoldHandle;
import tern.lab.cluster.LabCluster;

/// Plans in which rank 2 applies old bounds of `/a`, which swallow its own subtree `/a/b`.
final class BoundsPlans {
  private static final String[] FILES = {"/a/b/f", "/a/b/c/f"};
  private static final String SWALLOWS = "swallowing extra subtree at .* /a/b/ \\S+ auth";
  private static final String IN_TIME = "The notification arrives just before the last export.";

  /// The number of times that a client must resend a request for it to count as going in a circle.
  private static final int FORWARDS = 200;

  private BoundsPlans() {}

  static List<Plan> all() {
    return List.of(
        Plan.of("late-notify", BoundsPlans::lateNotify)
            .order(
                "An exporter dies, and its importer's notification reaches rank 2 during a later export, when rank 2 owns a nested subtree. Rank 2 then flushes its journal and restarts. At the end, all ranks restart.")
            .control(IN_TIME)
            .delays(delivery(EXPORT_NOTIFY, 1, 2)),
        Plan.of("late-notify-stop", BoundsPlans::lateNotifyStop)
            .order("As in late-notify, but the exporter stops and starts instead of dying.")
            .control(IN_TIME)
            .delays(delivery(EXPORT_NOTIFY, 1, 2))
            .otherMeans(
                "Rank 3 exports, and it stops where the trace of late-notify has a failure."),
        Plan.of("two-owners", BoundsPlans::twoOwners)
            .order(
                "Rank 2 notes an ambiguous import of rank 1 while it recovers, and later imports a nested subtree. Rank 1 dies twice while both subtrees migrate, and rank 2 applies the old note. At the end, all ranks restart.")
            .control("The end of the first import is durable, so rank 2 has nothing to note.")
            .delays(journal("JournalSafe", 1), delivery(EXPORT_NOTIFY, 0, 2)));
  }

  private static Optional<String> lateNotify(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 1, FILES);
    replicate(ceph, 0, 2);
    exportUntil(ceph, "a", 1, ceph.hold("a", "b", EXPORT_FINISH, /* skip= */ 1));
    var notification = ceph.hold("b", "c", EXPORT_NOTIFY);
    ceph.replace(0);
    notification.await();
    notifyDuringLaterExport(ceph, 0, notification);
    return staysOffline(ceph, /* ranks= */ 3);
  }

  private static Optional<String> lateNotifyStop(LabCluster ceph) {
    ceph.start(/* ranks= */ 4, /* clients= */ 1, FILES);
    ceph.mds("a").move("/a", 3);
    replicate(ceph, 3, 2);
    awaitScatterLocks(ceph);
    exportUntil(ceph, "d", 1, ceph.hold("d", "b", EXPORT_FINISH, /* skip= */ 1));
    var notification = ceph.hold("b", "c", EXPORT_NOTIFY);
    retire(ceph, "d");
    ceph.set("max_mds", 3);
    ceph.awaitState(3, NONE);
    notification.await();
    ceph.set("max_mds", 4);
    ceph.standby();
    notifyDuringLaterExport(ceph, 3, notification);
    return staysOffline(ceph, /* ranks= */ 4);
  }

  /// Leaves a rank with replicas of `/a` and `/a/b`.
  private static void replicate(LabCluster ceph, int owner, int rank) {
    ceph.holder(owner).move("/a/b/c", rank);
    ceph.holder(rank).move("/a/b/c", owner);
  }

  /// Returns `/a` to the rank that exported it, gives `/a/b` to rank 2, and releases the
  /// notification while `/a` migrates to rank 1 again.
  private static void notifyDuringLaterExport(LabCluster ceph, int rank, HoldHandle notification) {
    ceph.awaitState(rank, "active");
    ceph.settle();
    var exporter = ceph.holder(rank);
    // A warning or a discover from rank 1 to rank 2 would wait behind the notification. So rank 2
    // must not be a bystander of the next export, and rank 1 must have a replica of /a/b.
    ceph.mds("c").flushJournal();
    trimNow(ceph, "c");
    ceph.mds("b").move("/a", rank);
    replicate(ceph, rank, 1);
    exporter.move("/a/b", 2);
    releaseInControl(ceph, notification);
    var subtree =
        exportUntil(ceph, exporter.name(), 1, ceph.hold(exporter.name(), "b", EXPORT_DIR));
    notification.release();
    ceph.pass(1);
    subtree.release();
    ceph.pass(2);
  }

  /// Saves a file in `/a/b`, restarts rank 2 with a flushed journal, and then restarts all ranks.
  /// Before a remedy, leaves out the flush and the restarts.
  private static Optional<String> staysOffline(LabCluster ceph, int ranks) {
    var disowned =
        symptomIf(
            ceph.mds("c").hasLogged(SWALLOWS) && !ceph.mds("c").owns("/a/b"),
            "rank 2 no longer claims its subtree /a/b");
    ceph.client("c1").call("save", "/a/b", "saved");
    ceph.client("c1").call("unmount");
    if (ceph.triesRemedy()) {
      return disowned;
    }
    ceph.mds("c").flushJournal();
    ceph.kill("c");
    var first = killsEachStandby(ceph, 2, name -> diesInRejoin(ceph, name));
    replaceTogether(ceph, IntStream.range(0, ranks).toArray());
    var second =
        deathInRecovery(ceph, ranks, "rejoin_send_rejoins")
            .flatMap(_ -> killsEachStandby(ceph, 1, name -> diesInRejoin(ceph, name)));
    return join(disowned, first, second.map("after a restart of all ranks, "::concat));
  }

  private static Optional<String> diesInRejoin(LabCluster ceph, String name) {
    return ceph.diesWith(name, "open_undef_inodes_dirfrags")
        .or(() -> ceph.abortsIn(name, "rejoin_send_rejoins"));
  }

  /// Whether one rank serves `/a/b`, and a new client finds the saved file there. That need not be
  /// rank 2, which gives the subtree away after a restart if it has cached none of its entries.
  static boolean hasRegainedSubtree(LabCluster ceph) {
    long owners = IntStream.range(0, 3).filter(rank -> ceph.holder(rank).serves("/a/b")).count();
    return owners == 1 && hasSavedFile(ceph, "/a/b");
  }

  private static Optional<String> twoOwners(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 0, FILES);
    noteAmbiguousImport(ceph);
    replicate(ceph, 1, 0);
    ceph.mds("e").move("/a/b", 2);
    awaitScatterLocks(ceph);
    interleaveNestedExports(ceph);
    concedeAndForget(ceph);
    var first = deathInRecovery(ceph, /* ranks= */ 3, "set_state_rejoin");
    if (ceph.triesRemedy()) {
      return first;
    }
    ceph.replace(2);
    var second = deathInRecovery(ceph, /* ranks= */ 3, "CDir::fetch");
    replaceTogether(ceph, 0, 1, 2);
    return join(
        first, second, forwardsInCircle(ceph).map("after a restart of all ranks, "::concat));
  }

  /// Has rank 2, in the state reconnect, note that rank 1 has an ambiguous import of `/a`.
  private static void noteAmbiguousImport(LabCluster ceph) {
    var finish = exportUntil(ceph, "a", 1, ceph.hold("a", "b", EXPORT_FINISH));
    var journal = ceph.holdAll("b", "osd");
    finish.release();
    journal.await();
    releaseInControl(ceph, journal);
    var rejoin = ceph.hold("d", "mon", BEACON_REJOIN);
    ceph.replace(2);
    rejoin.await();
    ceph.replace(1);
    ceph.awaitState(1, "rejoin");
    rejoin.release();
    ceph.awaitState(1, "active");
    ceph.awaitState(2, "active");
    ceph.settle();
  }

  /// Has rank 1 journal an import of `/a/b` from rank 2, and an export of `/a` to rank 0. Neither
  /// of those ranks hears of that.
  private static void interleaveNestedExports(LabCluster ceph) {
    var warned = ceph.hold("a", "d", EXPORT_NOTIFY_ACK);
    ceph.mds("d").export("/a/b", 1);
    warned.await();
    var outerAck = exportUntil(ceph, "e", 0, ceph.hold("a", "e", EXPORT_ACK));
    var innerAck = ceph.hold("e", "d", EXPORT_ACK);
    warned.release();
    innerAck.await();
    var finish = ceph.hold("e", "a", EXPORT_FINISH);
    outerAck.release();
    finish.await();
  }

  /// Replaces rank 1 twice. The first successor concedes `/a/b`, but dies before that is durable.
  /// Rank 2 learns the outcome of the export of `/a` only after it has ended that resolve.
  private static void concedeAndForget(LabCluster ceph) {
    var resolve = ceph.hold("f", "a", RESOLVE);
    var outcome = ceph.hold("a", "d", EXPORT_NOTIFY);
    var rejoin = ceph.hold("d", "f", CACHE_REJOIN);
    ceph.replace(1);
    resolve.await();
    ceph.awaitSent("d", "f", RESOLVE);
    ceph.holdAll("f", "osd");
    resolve.release();
    outcome.await();
    rejoin.await();
    outcome.release();
    ceph.replace(1);
  }

  /// Waits for three ranks, and returns the symptom if they forward a listing of `/a/b` in a
  /// circle.
  private static Optional<String> forwardsInCircle(LabCluster ceph) {
    IntStream.range(0, 3).forEach(rank -> ceph.awaitState(rank, "active"));
    ceph.settle();
    var daemons = List.of(ceph.holder(1).name(), ceph.holder(2).name());
    ceph.client("c1").mount();
    var listing = ceph.client("c1").begin("names", "/a/b");
    ceph.until(
        "the end of the listing, or a circle",
        () ->
            listing.isDone()
                || daemons.stream().allMatch(it -> ceph.sent("c1", it, CLIENT_REQUEST) > FORWARDS));
    if (listing.isDone()) {
      ceph.step("/a/b has " + listing.value());
      return Optional.empty();
    }
    // While the client resends its request, no tick ends.
    ceph.kill("c1");
    return Optional.of("ranks 1 and 2 forward a listing of /a/b to each other");
  }

  /// Waits until all ranks are active or a daemon has died. Returns the symptom if a daemon has
  /// died in a given function.
  private static Optional<String> deathInRecovery(LabCluster ceph, int ranks, String function) {
    ceph.until(
        "a daemon for each rank",
        () -> IntStream.range(0, ranks).noneMatch(rank -> ceph.isIn(rank, NONE)));
    var daemons = IntStream.range(0, ranks).mapToObj(rank -> ceph.holder(rank).name()).toList();
    ceph.until(
        "the end of the recovery, or a crash",
        () ->
            !daemons.stream().allMatch(ceph::isRunning)
                || IntStream.range(0, ranks).allMatch(rank -> ceph.isIn(rank, "active")));
    ceph.pass(2);
    return daemons.stream()
        .filter(name -> !ceph.isRunning(name))
        .flatMap(name -> ceph.diesWith(name, function).stream())
        .findFirst();
  }

  /// Returns the symptoms that have appeared, as one.
  private static Optional<String> join(
      Optional<String> first, Optional<String> second, Optional<String> third) {
    var symptoms = Stream.of(first, second, third).flatMap(Optional::stream).toList();
    return symptomIf(!symptoms.isEmpty(), String.join("; ", symptoms));
  }
}
