package tern.lab.plans;

import static tern.lab.cluster.LabCluster.WATCH;

import tern.lab.cluster.Health;
import tern.lab.cluster.LabCluster;
import tern.lab.cluster.PlanBlockedException;

/// The remedy for each finding.
public final class Remedies {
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
          ceph -> new Health(ceph).replaceDead());

  private Remedies() {}

  /// Returns the remedy to try for a finding.
  public static Remedy of(String finding) {
    return switch (finding) {
      case "stopped-in-recovery", "starts-in-resolve", "unsent-resolve" ->
          restart(0, "the rank that is stuck in up:resolve");
      case "unanswered-rejoin" -> restart(1, "the rank that is stuck in up:rejoin");
      case "endless-stop", "readonly-stop" -> restart(1, "the rank that is stuck in up:stopping");
      case "readonly-importer" -> restart(0, "the read-only rank");
      case "cancelled-other" ->
          new Remedy(
              restart(0, "the exporter").advice(),
              ceph -> {
                // The plan has shrunk this cache, which raises MDS_CACHE_OVERSIZED.
                ceph.mds("b").enlargeCache();
                ceph.pass(WATCH);
                fail(ceph, 0);
              });
      case "warned-stopped" -> restart(1, "the exporter");
      case "denied-frozen" ->
          new Remedy(
              ("If the exporter is stopping, raise max_mds to include it, or its restart evicts"
                      + " the client: %s, with %s if the monitor asks for it. %s")
                  .formatted(GROW, FORCE, restart(1, "the exporter").advice()),
              ceph -> {
                growToTwo(ceph);
                fail(ceph, 1);
              });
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
              });
      case "stopped-exporter" ->
          new Remedy(
              ("Do not restart the importer while it is the only rank: it would abort at every"
                      + " start, as in alone-in-doubt. Raise max_mds until the stopped rank is"
                      + " active again: %s, with %s if the monitor asks for it. %s")
                  .formatted(GROW, FORCE, restart(0, "the importer").advice()),
              ceph -> {
                growToTwo(ceph);
                ceph.standby();
                ceph.awaitState(1, "active");
                fail(ceph, 0);
              });
      case "marked-sessions", "ignored-close", "spared-session" ->
          new Remedy(
              restart(1, "the rank that keeps the session").advice()
                  + " If the session is still there, evict the client: "
                  + EVICTION,
              Remedies::closeSession,
              ceph -> ceph.holder(1).session(ceph.client("c1")).isEmpty());
      case "unanswered-revoke" ->
          new Remedy("Evict the client that does not answer: " + EVICTION, ceph -> evict(ceph, 0));
      case "untold-session",
          "idle-session",
          "untold-gather",
          "untold-release",
          "cap-at-dead-rank",
          "late-import" ->
          new Remedy(
              ("When all ranks are active, evict the client's old session if one is left: %s. Then"
                      + " mount the file system again.")
                  .formatted(EVICT),
              Remedies::remount,
              ceph ->
                  ceph.isRunning("c1")
                      && ceph.client("c1").begin("create", "/again").error().isEmpty());
      case "no-owner", "stale-owner" ->
          new Remedy(STANDBY.advice(), STANDBY.steps(), ceph -> Recipes.hasSavedFile(ceph, "/a"));
      case "late-notify", "late-notify-stop" ->
          new Remedy(
              "Once a rank has aborted in rejoin, no remedy is known: keep the journal, and ask"
                  + " Ceph's developers. Before that, do not flush the journal of the rank that has"
                  + " swallowed its own subtree. "
                  + restart(2, "that rank").advice(),
              ceph -> fail(ceph, 2),
              BoundsPlans::hasRegainedSubtree);
      default -> STANDBY;
    };
  }

  private static Remedy restart(int rank, String role) {
    return new Remedy(
        ("With a standby ready, restart %s: %s, where FS names the file system. The rank serves"
                + " nothing until it has recovered, which can take very long if ceph health shows"
                + " MDS_TRIM or MDS_CACHE_OVERSIZED; do not restart it then.")
            .formatted(role, FAIL),
        ceph -> fail(ceph, rank));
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
    STANDBY.steps().accept(ceph);
    new Health(ceph).finishReconnects();
    evict(ceph, 0);
    ceph.restartClient("c1").mount();
  }
}
