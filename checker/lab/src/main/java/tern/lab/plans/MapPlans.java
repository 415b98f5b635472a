package tern.lab.plans;

import static tern.lab.cluster.LabCluster.NONE;
import static tern.lab.plans.Delay.delivery;
import static tern.lab.plans.Delay.grant;
import static tern.lab.plans.Delay.map;
import static tern.lab.plans.Recipes.exportUntil;
import static tern.lab.plans.Recipes.hasReplayed;
import static tern.lab.plans.Recipes.symptomIf;
import static tern.lab.plans.Recipes.trimNow;
import static tern.lab.plans.Recipes.waitsForResolve;
import static tern.lab.relay.MessageType.BEACON_ACTIVE;
import static tern.lab.relay.MessageType.BEACON_RESOLVE;
import static tern.lab.relay.MessageType.BEACON_STOPPED;
import static tern.lab.relay.MessageType.EXPORT_NOTIFY_ACK;
import static tern.lab.relay.MessageType.EXPORT_PREP_ACK;

import java.util.List;
import java.util.Optional;
import tern.lab.cluster.HoldHandle;
import tern.lab.cluster.LabCluster;

/// Plans in which a rank misses maps, or starts while another rank fails.
final class MapPlans {
  private MapPlans() {}

  static List<Plan> all() {
    return List.of(
        Plan.of("stops-again", ceph -> stopsTwice(ceph, /* seesFirstStop= */ false))
            .order("Rank 1 stops, starts and is stopped again. Rank 0 gets only the last map.")
            .control("Rank 0 gets every map, late.")
            .delays(map(0)),
        Plan.of("stops-unheard", ceph -> stopsTwice(ceph, /* seesFirstStop= */ true))
            .order("Rank 0 sees rank 1 stop, misses its next start, and sees it stopping again.")
            .control("Rank 0 gets every map, late.")
            .delays(map(0)),
        Plan.of("skips-active", MapPlans::skipsActive)
            .order("A starting rank is stopped at once, and misses the map in which it is active.")
            .control("The rank gets both maps, late.")
            .delays(grant(BEACON_ACTIVE, 1), map(1)),
        Plan.of("starts-while-failing", MapPlans::startsWhileFailing)
            .order("Rank 0 fails while rank 1 starts, and rank 1 becomes active during the replay.")
            .control("Rank 1 is active before rank 0 fails.")
            .delays(grant(BEACON_ACTIVE, 1), grant(BEACON_RESOLVE, 0)),
        Plan.of("starts-in-resolve", MapPlans::startsInResolve)
            .order(
                "Rank 0 fails while rank 1 starts, and rank 1 becomes active when rank 0 is in the state resolve.")
            .control("Rank 1 is active before rank 0 fails.")
            .delays(grant(BEACON_ACTIVE, 1)),
        Plan.of("late-notify-ack", MapPlans::lateNotifyAck)
            .order(
                "An importer learns from one map that a bystander has stopped and started again, and that the exporter has failed. It trims the directory before the bystander's ack arrives.")
            .control("The importer gets every map, late.")
            .delays(map(1), delivery(EXPORT_NOTIFY_ACK, 2, 1)));
  }

  private static Optional<String> stopsTwice(LabCluster ceph, boolean seesFirstStop) {
    ceph.start(/* ranks= */ 2, /* clients= */ 0);
    // A rank sends its map ahead of its own messages.
    ceph.holdAll("b", "a");
    if (seesFirstStop) {
      stopRank1(ceph);
      ceph.mds("a").awaitMap();
    }
    var maps = ceph.holdAll("mon", "a");
    if (!seesFirstStop) {
      stopRank1(ceph);
    }
    ceph.set("max_mds", 2);
    ceph.awaitState(1, "active");
    ceph.hold("b", "mon", BEACON_STOPPED);
    ceph.set("max_mds", 1);
    ceph.awaitState(1, "stopping");
    skipMaps(ceph, "a", maps);
    return ceph.abortsIn("a", "handle_mds_map");
  }

  private static Optional<String> skipsActive(LabCluster ceph) {
    var active = restartRank1(ceph);
    var maps = ceph.holdAll("mon", "b");
    ceph.holdAll("a", "b");
    active.release();
    ceph.awaitState(1, "active");
    ceph.set("max_mds", 1);
    ceph.awaitState(1, "stopping");
    skipMaps(ceph, "b", maps);
    return ceph.abortsIn("b", "handle_mds_map")
        .or(() ->
            symptomIf(
                ceph.mds("b").hasLogged("Invalid state transition up:starting->up:stopping"),
                "b reports an invalid state transition, and respawns"));
  }

  /// Has rank 1 start, and returns the hold on its request to be active. The control lets the rank
  /// become active.
  private static HoldHandle startRank1Late(LabCluster ceph) {
    var active = restartRank1(ceph);
    if (ceph.isControl()) {
      active.release();
      ceph.awaitState(1, "active");
    }
    ceph.settle();
    return active;
  }

  private static Optional<String> startsInResolve(LabCluster ceph) {
    var active = startRank1Late(ceph);
    var successor = ceph.replace(0);
    ceph.until("the replay of rank 0", () -> hasReplayed(ceph, 0));
    ceph.settle();
    active.release();
    ceph.awaitState(1, "active");
    return waitsForResolve(ceph, successor, 0);
  }

  private static Optional<String> startsWhileFailing(LabCluster ceph) {
    var active = startRank1Late(ceph);
    var replayed = ceph.hold("c", "mon", BEACON_RESOLVE);
    ceph.replace(0);
    replayed.await();
    active.release();
    ceph.awaitState(1, "active");
    replayed.release();
    return ceph.abortsIn("b", "handle_cache_rejoin_weak");
  }

  private static Optional<String> lateNotifyAck(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 0, "/a/f", "/a/b/f");
    // Rank 2 keeps a replica of /a.
    ceph.mds("a").move("/a/b", 2);
    ceph.mds("c").move("/a/b", 0);
    exportUntil(ceph, "a", 1, ceph.hold("b", "a", EXPORT_PREP_ACK));
    // Rank 0 cancels the export when rank 2 has stopped, but dies before that cancel arrives.
    ceph.holdAll("a", "b");
    var maps = ceph.holdAll("mon", "b");
    var bystander = ceph.holdAll("c", "b");
    ceph.set("max_mds", 2);
    ceph.awaitState(2, NONE);
    ceph.set("max_mds", 3);
    ceph.awaitState(2, "active");
    ceph.kill("a");
    ceph.fail(0);
    skipMaps(ceph, "b", maps);
    ceph.mds("b").awaitLog("import_reverse_unfreeze");
    trimNow(ceph, "b");
    bystander.release();
    return ceph.abortsIn("b", "handle_export_notify_ack");
  }

  /// Stops rank 1. Its daemon becomes a standby.
  private static void stopRank1(LabCluster ceph) {
    ceph.set("max_mds", 1);
    ceph.awaitState(1, NONE);
  }

  /// Starts two ranks, and stops and starts rank 1. Returns the hold on its request to be active.
  private static HoldHandle restartRank1(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 0);
    stopRank1(ceph);
    var active = ceph.hold("b", "mon", BEACON_ACTIVE);
    ceph.set("max_mds", 2);
    active.await();
    return active;
  }

  /// Drops the held maps, so that the daemon connects again and gets only the newest one. The
  /// control delivers them all.
  private static void skipMaps(LabCluster ceph, String daemon, HoldHandle maps) {
    ceph.pass(1);
    if (!ceph.isControl()) {
      ceph.cut("mon", daemon);
    }
    maps.release();
  }
}
