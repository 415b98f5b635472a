package tern.checker.lab.plans;

import static tern.checker.lab.cluster.LabCluster.WATCH;

import java.util.function.Consumer;
import java.util.function.Predicate;
import tern.checker.ceph.findings.RemedyResult;
import tern.checker.lab.cluster.Health;
import tern.checker.lab.cluster.LabCluster;
import tern.checker.lab.cluster.PlanBlockedException;

/// An operator's response to a finding, which the lab can try. No remedy discards a journal or
/// metadata. The finding's evidence says whether the remedy has worked.
///
/// @param advice a sentence that tells an operator to take the steps
/// @param isGone a test for a symptom that a cluster can have while it serves its file system
public record Remedy(String advice, Consumer<LabCluster> steps, Predicate<LabCluster> isGone) {
  // The advice prints these command lines, and the steps run them.
  private static final String FAIL = "ceph mds fail FS:RANK";
  private static final String EVICT = "ceph tell mds.FS:RANK client evict id=ID";
  private static final String GROW = "ceph fs set FS max_mds N";
  private static final String FORCE = "--yes-i-really-mean-it";

  private static final String EVICTION =
      EVICT + ". That client loses its mount, and any data that it has not written back.";

  private static final Remedy STANDBY =
      new Remedy(
          "Let a standby take over each rank whose daemon has died, or start that daemon again.",
          ceph -> new Health(ceph).replaceDead(),
          _ -> true);

  /// Returns the remedy to try for a finding.
  public static Remedy of(String finding) {
    return switch (finding) {
      case "stopped-in-recovery", "starts-in-resolve", "unsent-resolve" ->
          restart(0, "the rank that is stuck in up:resolve");
      case "unanswered-rejoin" -> restart(1, "the rank that is stuck in up:rejoin");
      case "endless-stop", "readonly-stop" -> restart(1, "the rank that is stuck in up:stopping");
      case "cancelled-other" ->
          new Remedy(
              restart(0, "the exporter").advice,
              ceph -> {
                // The plan has shrunk this cache, which raises MDS_CACHE_OVERSIZED.
                ceph.mds("b").set("mds_cache_memory_limit", 1 << 30);
                ceph.pass(WATCH);
                fail(ceph, 0);
              },
              _ -> true);
      case "warned-stopped" -> restart(1, "the exporter");
      case "denied-frozen" ->
          new Remedy(
              "If the exporter is stopping, raise max_mds to include it, or its restart evicts the client: %s, with %s if the monitor asks for it. %s"
                  .formatted(GROW, FORCE, restart(1, "the exporter").advice),
              ceph -> {
                growToTwo(ceph);
                fail(ceph, 1);
              },
              _ -> true);
      case "stopped-replica" -> restart(1, "the rank whose lock waits");
      case "restarted-replica" -> restart(1, "the rank whose lock waits").forWaitingClient();
      case "silent-trim", "nested-expire" ->
          restart(0, "the rank whose lock waits").forWaitingClient();
      case "stopped-owner" -> restart(1, "the rank whose look-up waits").forWaitingClient();
      case "crossed-requests" -> restart(1, "one of the two exporters");
      case "kept-pin" -> restart(0, "the rank that keeps the request");
      case "denied-flush" ->
          new Remedy(
              "Wait for the file system's session_timeout, which is 60 seconds by default.",
              ceph -> {
                ceph.set("session_timeout", SessionPlans.SHORTEST_TIMEOUT);
                ceph.pass(SessionPlans.SHORTEST_TIMEOUT);
              },
              _ -> true);
      case "stopped-exporter" ->
          new Remedy(
              "Do not restart the importer while it is the only rank: it would abort at every start, as in alone-in-doubt. Raise max_mds until the stopped rank is active again: %s, with %s if the monitor asks for it. %s"
                  .formatted(GROW, FORCE, restart(0, "the importer").advice),
              ceph -> {
                growToTwo(ceph);
                ceph.standby();
                ceph.awaitState(1, "active");
                fail(ceph, 0);
              },
              _ -> true);
      case "marked-sessions", "ignored-close", "spared-session" ->
          new Remedy(
              restart(1, "the rank that keeps the session").advice
                  + " If the session is still there, evict the client: "
                  + EVICTION,
              Remedy::closeSession,
              ceph -> ceph.holder(1).session(ceph.client("c1")).isEmpty());
      case "unanswered-revoke" ->
          new Remedy(
              "Evict the client that does not answer: " + EVICTION,
              ceph -> evict(ceph, 0),
              _ -> true);
      case "untold-session", "idle-session", "untold-gather", "cap-at-dead-rank", "late-import" ->
          new Remedy(
              "When all ranks are active, evict the client's old session if one is left: %s. Then mount the file system again."
                  .formatted(EVICT),
              Remedy::remount,
              ceph ->
                  ceph.isRunning("c1")
                      && ceph.client("c1").begin("create", "/again").error().isEmpty());
      case "no-owner", "stale-owner" ->
          new Remedy(STANDBY.advice, STANDBY.steps, OwnerPlans::hasSavedFile);
      default -> STANDBY;
    };
  }

  private static Remedy restart(int rank, String role) {
    return new Remedy(
        ("With a standby ready, restart %s: %s, where FS names the file system. The rank serves"
                + " nothing until it has recovered, which can take very long if ceph health shows"
                + " MDS_TRIM or MDS_CACHE_OVERSIZED; do not restart it then.")
            .formatted(role, FAIL),
        ceph -> fail(ceph, rank),
        _ -> true);
  }

  /// Returns this remedy with a test that the waiting call of `c1` has ended. The client makes one
  /// call at a time, so the test's call ends only after that one.
  private Remedy forWaitingClient() {
    return new Remedy(
        advice, steps, ceph -> ceph.within(1, ceph.client("c1").begin("stat", "/")::isDone));
  }

  private static void growToTwo(LabCluster ceph) {
    var grow = GROW.replace("N", "2");
    var _ = ceph.operate(grow) || ceph.operate(grow + " " + FORCE);
  }

  private static void fail(LabCluster ceph, int rank) {
    if (!ceph.operate(FAIL.replace("RANK", "" + rank))) {
      throw new PlanBlockedException("the monitor refuses to fail rank " + rank);
    }
    ceph.standby();
  }

  /// Evicts `c1`. The command fails if the session has gone, which is no fault.
  private static void evict(LabCluster ceph, int rank) {
    var _ =
        ceph.operate(EVICT.replace("RANK", "" + rank).replace("ID", "" + ceph.client("c1").id()));
  }

  private static void closeSession(LabCluster ceph) {
    fail(ceph, 1);
    new Health(ceph).finishReconnects();
    evict(ceph, 1);
  }

  private static void remount(LabCluster ceph) {
    STANDBY.steps.accept(ceph);
    new Health(ceph).finishReconnects();
    evict(ceph, 0);
    ceph.restartClient("c1").mount();
  }

  /// Whether the symptom goes within a few ticks. Tests once a tick, since a test that makes
  /// requests would keep a tick from ending.
  private boolean goes(LabCluster ceph) {
    for (int tick = 0; tick < WATCH; tick++) {
      if (isGone.test(ceph)) {
        return true;
      }
      ceph.pass(1);
    }
    return false;
  }

  /// Lets all messages flow in a cluster that has not shown the symptom, and replaces the daemons
  /// that the plan has killed. Returns whether the cluster then serves, and nothing has crashed.
  ///
  /// @param complete whether the plan has run to its end, which [#isGone] assumes
  public boolean isUnnecessary(LabCluster ceph, boolean complete) {
    var health = new Health(ceph);
    try {
      ceph.step("end all holds, and test the cluster's health");
      ceph.releaseAll();
      ceph.pass(1);
      health.replaceDead();
      health.finishReconnects();
      return health.serves(2 * WATCH) && (!complete || goes(ceph)) && ceph.crashes().isEmpty();
    } catch (PlanBlockedException e) {
      ceph.step(String.valueOf(e.getMessage()));
      return false;
    }
  }

  /// Lets all messages flow in a cluster that shows the symptom, and takes the steps if the cluster
  /// does not recover by itself. Steps that disturb the cluster's other file system have failed.
  public RemedyResult attempt(LabCluster ceph) {
    var health = new Health(ceph);
    try {
      ceph.step("end all holds, and try the remedy unless the cluster recovers");
      ceph.releaseAll();
      if (health.serves(WATCH / 2) && isGone.test(ceph)) {
        return RemedyResult.NOT_NEEDED;
      }
      var before = health.evictions();
      var other = health.otherFileSystem();
      steps.accept(ceph);
      health.finishReconnects();
      if (!health.serves(2 * WATCH) || !goes(ceph)) {
        return RemedyResult.FAILED;
      } else if (!health.otherFileSystem().equals(other)) {
        throw new PlanBlockedException("the remedy has disturbed the other file system");
      }
      return health.evictions() > before ? RemedyResult.WORKED_WITH_EVICTION : RemedyResult.WORKED;
    } catch (PlanBlockedException e) {
      ceph.step(String.valueOf(e.getMessage()));
      return RemedyResult.FAILED;
    }
  }
}
