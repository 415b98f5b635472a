package tern.lab.plans;

import static tern.lab.plans.Delay.delivery;
import static tern.lab.plans.Delay.grant;
import static tern.lab.plans.Delay.journal;
import static tern.lab.plans.Recipes.finishReconnect;
import static tern.lab.plans.Recipes.hangs;
import static tern.lab.plans.Recipes.losesCaps;
import static tern.lab.plans.Recipes.releaseInControl;
import static tern.lab.plans.Recipes.startWithClientOfRank1;
import static tern.lab.relay.MessageType.BEACON_ACTIVE;
import static tern.lab.relay.MessageType.BEACON_RECONNECT;
import static tern.lab.relay.MessageType.BEACON_REJOIN;
import static tern.lab.relay.MessageType.CACHE_REJOIN;
import static tern.lab.relay.MessageType.RESOLVE;

import java.util.List;
import java.util.Optional;
import tern.lab.cluster.HoldHandle;
import tern.lab.cluster.LabCluster;

/// Plans in which a rank fails while another rank rejoins.
final class RejoinPlans {
  private static final String JOURNALS_SESSION = "prepare_force_open_sessions";

  private RejoinPlans() {}

  static List<Plan> all() {
    return List.of(
        Plan.of("early-rejoin", RejoinPlans::earlyRejoin)
            .order(
                "While rank 1 recovers, rank 2 fails twice. Its second successor gets a rejoin in"
                    + " the state resolve.")
            .control("The resolve of the first successor arrives.")
            .delays(grant(BEACON_REJOIN, 1), delivery("DropStale", RESOLVE, 2, 1)),
        Plan.of("rejoin-ends-twice", RejoinPlans::rejoinEndsTwice)
            .order("Rank 0 has asked to become active when rank 1 fails and rejoins.")
            .control("Rank 0 is active before rank 1 fails.")
            .delays(grant(BEACON_ACTIVE, 0).leftPending()),
        Plan.of("served-early", RejoinPlans::servedEarly)
            .order("A rank becomes active while it journals sessions for another rank's rejoin.")
            .control("The rank is active before the other rank fails.")
            .delays(grant(BEACON_ACTIVE, 0), journal("RejoinOpenSessionsFinish", 0)),
        Plan.of("answered-early", RejoinPlans::answeredEarly)
            .order(
                "While a rejoining rank journals its sessions, the other rank fails and rejoins.")
            .control("The first rank is active before the other rank fails.")
            .delays(journal("RejoinOpenSessionsFinish", 1)),
        Plan.of("stale-caps", RejoinPlans::staleCaps)
            .order("Both ranks recover. Rank 1 fails again in rejoin, and its client dies.")
            .control("The client lives, and reconnects.")
            .delays(delivery(CACHE_REJOIN, 1, 0)),
        Plan.of("unmet-cap", RejoinPlans::unmetCap)
            .order(
                "Rank 1 fails while the rejoining rank 0 journals its sessions. The next rejoin passes on the caps of a client that rank 0 does not know.")
            .control("Rank 1 fails before rank 0 journals its sessions.")
            .delays(journal("RejoinOpenSessionsFinish", 0)),
        Plan.of("unanswered-rejoin", RejoinPlans::unansweredRejoin)
            .order("Rank 0 becomes active between the rejoins of two other ranks.")
            .control("Rank 0 is active before those ranks fail.")
            .delays(grant(BEACON_ACTIVE, 0), delivery(CACHE_REJOIN, 2, 0)));
  }

  private static Optional<String> earlyRejoin(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 0, "/a/f");
    var rejoin = ceph.hold("d", "mon", BEACON_REJOIN);
    ceph.replace(1);
    rejoin.await();
    var resolve = ceph.hold("e", "d", RESOLVE);
    ceph.hold("d", "mon", BEACON_ACTIVE);
    ceph.replace(2);
    resolve.await();
    releaseInControl(ceph, resolve);
    rejoin.release();
    ceph.awaitState(1, "rejoin");
    ceph.until("the rejoin of rank 2", () -> ceph.isIn(2, "rejoin", "active"));
    ceph.settle();
    ceph.hold("f", "mon", BEACON_RECONNECT);
    ceph.replace(2);
    ceph.awaitState(2, "resolve");
    return ceph.abortsIn("f", "handle_cache_rejoin_weak");
  }

  /// Replaces rank 0, and returns the hold on the successor's request to be active. The control
  /// lets the rank become active.
  private static HoldHandle recoverRank0(LabCluster ceph, String successor) {
    var active = ceph.hold(successor, "mon", BEACON_ACTIVE);
    ceph.replace(0);
    active.await();
    if (ceph.isControl()) {
      active.release();
      ceph.awaitState(0, "active");
    }
    return active;
  }

  private static Optional<String> rejoinEndsTwice(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 0, "/a/f");
    recoverRank0(ceph, "c");
    ceph.replace(1);
    ceph.awaitSent("d", "c", CACHE_REJOIN);
    return ceph.abortsIn("c", "open_snaprealms");
  }

  private static Optional<String> servedEarly(LabCluster ceph) {
    startWithClientOfRank1(ceph);
    var active = recoverRank0(ceph, "c");
    var journal = ceph.holdAll("c", "osd");
    ceph.replace(1);
    ceph.awaitSent("d", "c", CACHE_REJOIN);
    ceph.settle();
    active.release();
    ceph.awaitState(0, "active");
    ceph.mds("c").awaitMap();
    journal.release();
    return ceph.abortsIn("c", "rejoin_gather_finish");
  }

  private static Optional<String> answeredEarly(LabCluster ceph) {
    startWithClientOfRank1(ceph);
    var rejoin = ceph.hold("a", "c", CACHE_REJOIN);
    var active = ceph.hold("c", "mon", BEACON_ACTIVE);
    ceph.replace(1);
    rejoin.await();
    ceph.awaitSent("c", "a", CACHE_REJOIN);
    var journal = ceph.holdAll("c", "osd");
    rejoin.release();
    ceph.mds("c").awaitLog(JOURNALS_SESSION);
    if (ceph.isControl()) {
      journal.release();
      active.release();
      ceph.awaitState(1, "active");
    }
    ceph.replace(0);
    ceph.awaitSent("d", "c", CACHE_REJOIN);
    ceph.settle();
    journal.release();
    return ceph.abortsIn("c", "rejoin_gather_finish");
  }

  private static Optional<String> staleCaps(LabCluster ceph) {
    startWithClientOfRank1(ceph);
    var rejoin = ceph.hold("d", "c", CACHE_REJOIN);
    ceph.kill("b");
    ceph.replace(0);
    ceph.awaitState(0, "resolve");
    ceph.fail(1);
    ceph.standby();
    rejoin.await();
    ceph.holdAll("c", "osd");
    rejoin.release();
    ceph.mds("c").awaitLog(JOURNALS_SESSION);
    if (!ceph.isControl()) {
      ceph.kill("c1");
    }
    var last = ceph.replace(1);
    finishReconnect(ceph, last, 1);
    // In Reef the stack does not name the function, so the log must.
    return ceph.diesWith("e", "map::at")
        .filter(_ -> last.hasLogged("handle_cache_rejoin_ack"))
        .map(death -> death + " in handle_cache_rejoin_ack");
  }

  private static Optional<String> unmetCap(LabCluster ceph) {
    startWithClientOfRank1(ceph).call("chdir", "/a/b");
    // Rank 0 opens a session in its rejoin for each client that has reconnected.
    ceph.client("c2").mount();
    ceph.client("c2").create("/f");
    var rejoin = ceph.hold("b", "c", CACHE_REJOIN);
    var rank0 = ceph.replace(0);
    rejoin.await();
    ceph.awaitSent("c", "b", CACHE_REJOIN);
    ceph.pass(1);
    var journal = ceph.holdAll("c", "osd");
    if (!ceph.isControl()) {
      rejoin.release();
      rank0.awaitLog(JOURNALS_SESSION);
    }
    ceph.kill("b");
    ceph.fail(1);
    rank0.awaitMap();
    journal.release();
    ceph.pass(1);
    ceph.standby();
    ceph.awaitState(0, "active");
    ceph.awaitState(1, "active");
    return losesCaps(ceph, "c", "d");
  }

  private static Optional<String> unansweredRejoin(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 0, "/a/f");
    var active = recoverRank0(ceph, "d");
    var second = ceph.hold("f", "d", CACHE_REJOIN);
    ceph.kill("c");
    var waiting = ceph.replace(1);
    ceph.awaitState(1, "resolve");
    ceph.fail(2);
    ceph.standby();
    second.await();
    ceph.mds("d").awaitLog("cache_rejoin weak.* from mds.1");
    active.release();
    ceph.awaitState(0, "active");
    ceph.mds("d").awaitMap();
    second.release();
    return hangs(
        ceph,
        () -> ceph.state(1).equals("active"),
        () ->
            ceph.state(1).equals("rejoin")
                && !waiting.hasLogged("handle_cache_rejoin_ack from mds.0"),
        "rank 1 stays in the state rejoin: rank 0 has not answered it");
  }
}
