package tern.checker.lab.plans;

import static tern.checker.lab.plans.Delay.delivery;
import static tern.checker.lab.plans.Delay.grant;
import static tern.checker.lab.plans.Delay.journal;
import static tern.checker.lab.plans.Recipes.finishReconnect;
import static tern.checker.lab.plans.Recipes.hangs;
import static tern.checker.lab.plans.Recipes.losesCaps;
import static tern.checker.lab.plans.Recipes.releaseInControl;
import static tern.checker.lab.plans.Recipes.startWithClientOfRank1;
import static tern.checker.lab.relay.MessageType.BEACON_ACTIVE;
import static tern.checker.lab.relay.MessageType.BEACON_RECONNECT;
import static tern.checker.lab.relay.MessageType.BEACON_REJOIN;
import static tern.checker.lab.relay.MessageType.CACHE_REJOIN;
import static tern.checker.lab.relay.MessageType.RESOLVE;

import java.util.List;
import java.util.Optional;
import tern.checker.lab.cluster.HoldHandle;
import tern.checker.lab.cluster.LabCluster;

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

  private static Optional<String> earlyRejoin(LabCluster c) {
    c.start(3, 0, "/a/f");
    var rejoin = c.hold("d", "mon", BEACON_REJOIN);
    c.replace(1);
    rejoin.await();
    var resolve = c.hold("e", "d", RESOLVE);
    c.hold("d", "mon", BEACON_ACTIVE);
    c.replace(2);
    resolve.await();
    releaseInControl(c, resolve);
    rejoin.release();
    c.awaitState(1, "rejoin");
    c.until("the rejoin of rank 2", () -> c.state(2).matches("rejoin|active"));
    c.settle();
    c.hold("f", "mon", BEACON_RECONNECT);
    c.replace(2);
    c.awaitState(2, "resolve");
    return c.abortsIn("f", "handle_cache_rejoin_weak");
  }

  /// Replaces rank 0, and returns the hold on the successor's request to be active. The control
  /// lets the rank become active.
  private static HoldHandle recoverRank0(LabCluster c, String successor) {
    var active = c.hold(successor, "mon", BEACON_ACTIVE);
    c.replace(0);
    active.await();
    if (c.isControl()) {
      active.release();
      c.awaitState(0, "active");
    }
    return active;
  }

  private static Optional<String> rejoinEndsTwice(LabCluster c) {
    c.start(2, 0, "/a/f");
    recoverRank0(c, "c");
    c.replace(1);
    c.awaitSent("d", "c", CACHE_REJOIN);
    return c.abortsIn("c", "open_snaprealms");
  }

  private static Optional<String> servedEarly(LabCluster c) {
    startWithClientOfRank1(c);
    var active = recoverRank0(c, "c");
    var journal = c.hold("c", "osd");
    c.replace(1);
    c.awaitSent("d", "c", CACHE_REJOIN);
    c.settle();
    active.release();
    c.awaitState(0, "active");
    c.mds("c").awaitMap();
    journal.release();
    return c.abortsIn("c", "rejoin_gather_finish");
  }

  private static Optional<String> answeredEarly(LabCluster c) {
    startWithClientOfRank1(c);
    var rejoin = c.hold("a", "c", CACHE_REJOIN);
    var active = c.hold("c", "mon", BEACON_ACTIVE);
    c.replace(1);
    rejoin.await();
    c.awaitSent("c", "a", CACHE_REJOIN);
    var journal = c.hold("c", "osd");
    rejoin.release();
    c.mds("c").awaitLog(JOURNALS_SESSION);
    if (c.isControl()) {
      journal.release();
      active.release();
      c.awaitState(1, "active");
    }
    c.replace(0);
    c.awaitSent("d", "c", CACHE_REJOIN);
    c.settle();
    journal.release();
    return c.abortsIn("c", "rejoin_gather_finish");
  }

  private static Optional<String> staleCaps(LabCluster c) {
    startWithClientOfRank1(c);
    var rejoin = c.hold("d", "c", CACHE_REJOIN);
    c.kill("b");
    c.replace(0);
    c.awaitState(0, "resolve");
    c.fail(1);
    c.standby();
    rejoin.await();
    c.hold("c", "osd");
    rejoin.release();
    c.mds("c").awaitLog(JOURNALS_SESSION);
    if (!c.isControl()) {
      c.kill("c1");
    }
    var last = c.replace(1);
    finishReconnect(c, last, 1);
    // In Reef the stack does not name the function, so the log must.
    return c.diesWith("e", "map::at")
        .filter(_ -> last.hasLogged("handle_cache_rejoin_ack"))
        .map(death -> death + " in handle_cache_rejoin_ack");
  }

  private static Optional<String> unmetCap(LabCluster c) {
    startWithClientOfRank1(c).call("chdir", "/a/b");
    // Rank 0 opens a session in its rejoin for each client that has reconnected.
    c.client("c2").mount();
    c.client("c2").create("/f");
    var rejoin = c.hold("b", "c", CACHE_REJOIN);
    var rank0 = c.replace(0);
    rejoin.await();
    c.awaitSent("c", "b", CACHE_REJOIN);
    c.pass(1);
    var journal = c.hold("c", "osd");
    if (!c.isControl()) {
      rejoin.release();
      rank0.awaitLog(JOURNALS_SESSION);
    }
    c.kill("b");
    c.fail(1);
    rank0.awaitMap();
    journal.release();
    c.pass(1);
    c.standby();
    c.awaitState(0, "active");
    c.awaitState(1, "active");
    return losesCaps(c, "c", "d");
  }

  private static Optional<String> unansweredRejoin(LabCluster c) {
    c.start(3, 0, "/a/f");
    var active = recoverRank0(c, "d");
    var second = c.hold("f", "d", CACHE_REJOIN);
    c.kill("c");
    var waiting = c.replace(1);
    c.awaitState(1, "resolve");
    c.fail(2);
    c.standby();
    second.await();
    c.mds("d").awaitLog("cache_rejoin weak.* from mds.1");
    active.release();
    c.awaitState(0, "active");
    c.mds("d").awaitMap();
    second.release();
    return hangs(
        c,
        () -> c.state(1).equals("active"),
        () ->
            c.state(1).equals("rejoin") && !waiting.hasLogged("handle_cache_rejoin_ack from mds.0"),
        "rank 1 stays in the state rejoin: rank 0 has not answered it");
  }
}
