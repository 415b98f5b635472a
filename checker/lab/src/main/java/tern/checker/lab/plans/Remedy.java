package tern.checker.lab.plans;

import static tern.checker.lab.cluster.Cluster.WATCH;

import java.util.function.Consumer;
import java.util.function.Predicate;
import tern.checker.findings.RemedyResult;
import tern.checker.lab.cluster.Blocked;
import tern.checker.lab.cluster.Cluster;
import tern.checker.lab.cluster.Health;

/// An operator's response to a finding, which the lab can try. No remedy discards a journal or
/// metadata. The finding's evidence says whether the remedy has worked.
///
/// @param advice a sentence that tells an operator to take the steps
/// @param isGone a test for a symptom that a cluster can have while it serves its file system
public record Remedy(String advice, Consumer<Cluster> steps, Predicate<Cluster> isGone) {
  private static final Remedy STANDBY =
      new Remedy(
          "Let a standby take over each rank whose daemon has died, or start that daemon again.",
          c -> new Health(c).replaceDead(),
          _ -> true);

  /// Returns the remedy to try for a finding.
  public static Remedy of(String finding) {
    return switch (finding) {
      case "stopped-in-recovery", "starts-in-resolve", "unsent-resolve" ->
          restart(0, "the rank that is stuck in up:resolve");
      case "unanswered-rejoin" -> restart(1, "the rank that is stuck in up:rejoin");
      case "endless-stop" -> restart(1, "the rank that is stuck in up:stopping");
      case "cancelled-other" -> restart(0, "the exporter");
      case "warned-stopped" -> restart(1, "the exporter");
      case "crossed-requests" -> restart(1, "one of the two exporters");
      case "kept-pin" -> restart(0, "the rank that keeps the request");
      case "denied-flush" ->
          new Remedy(
              "Wait for the file system's session_timeout, which is 60 seconds by default.",
              c -> {
                c.set("session_timeout", SessionPlans.SHORTEST_TIMEOUT);
                c.pass(SessionPlans.SHORTEST_TIMEOUT);
              },
              _ -> true);
      case "stopped-exporter" ->
          new Remedy(
              "Do not restart the importer while it is the only rank: it would abort at every start, as in alone-in-doubt. Raise max_mds until the stopped rank is active again. "
                  + restart(0, "the importer").advice,
              c -> {
                c.set("max_mds", 2);
                c.standby();
                c.awaitState(1, "active");
                c.fail(0);
                c.standby();
              },
              _ -> true);
      case "marked-sessions", "ignored-close", "spared-session" ->
          new Remedy(
              restart(1, "the rank that keeps the session").advice
                  + " If the session is still there, evict the client.",
              Remedy::closeSession,
              c -> c.holder(1).session(c.client("c1")).isEmpty());
      case "unanswered-revoke" ->
          new Remedy(
              "Evict the client that does not answer: ceph tell mds.NAME client evict id=ID. That"
                  + " client loses its mount, and any data that it has not written back.",
              c -> c.holder(0).evict(c.client("c1")).value(),
              _ -> true);
      case "untold-session", "idle-session", "cap-at-dead-rank", "late-import" ->
          new Remedy(
              "When all ranks are active, evict the client's old session if one is left, and mount"
                  + " the file system again.",
              Remedy::remount,
              c -> c.isRunning("c1") && c.client("c1").begin("create", "/again").error().isEmpty());
      default -> STANDBY;
    };
  }

  private static Remedy restart(int rank, String role) {
    return new Remedy(
        "With a standby ready, restart %s: ceph mds fail RANK.".formatted(role),
        c -> {
          c.fail(rank);
          c.standby();
        },
        _ -> true);
  }

  private static void closeSession(Cluster c) {
    c.fail(1);
    c.standby();
    new Health(c).finishReconnects();
    c.holder(1).evict(c.client("c1")).error();
  }

  private static void remount(Cluster c) {
    STANDBY.steps.accept(c);
    new Health(c).finishReconnects();
    c.holder(0).evict(c.client("c1")).error();
    c.restartClient("c1").mount();
  }

  /// Lets all messages flow in a cluster that shows the symptom, and takes the steps if the cluster
  /// does not recover by itself.
  public RemedyResult attempt(Cluster c) {
    var health = new Health(c);
    try {
      c.step("end all holds, and try the remedy unless the cluster recovers");
      c.releaseAll();
      if (health.serves(WATCH / 2) && isGone.test(c)) {
        return RemedyResult.NOT_NEEDED;
      }
      var before = health.evictions();
      steps.accept(c);
      health.finishReconnects();
      if (!health.serves(2 * WATCH) || !c.within(WATCH, () -> isGone.test(c))) {
        return RemedyResult.FAILED;
      }
      return health.evictions() > before ? RemedyResult.WORKED_WITH_EVICTION : RemedyResult.WORKED;
    } catch (Blocked e) {
      c.step(String.valueOf(e.getMessage()));
      return RemedyResult.FAILED;
    }
  }
}
