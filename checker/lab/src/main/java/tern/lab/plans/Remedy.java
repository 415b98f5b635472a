package tern.lab.plans;

import static tern.lab.cluster.LabCluster.WATCH;

import java.util.function.Consumer;
import java.util.function.Predicate;
import tern.ceph.findings.RemedyResult;
import tern.lab.cluster.Health;
import tern.lab.cluster.LabCluster;
import tern.lab.cluster.PlanBlockedException;

/// An operator's response to a finding, which the lab can try. No remedy discards a journal or
/// metadata. The finding's evidence says whether the remedy has worked.
///
/// @param advice a sentence that tells an operator to take the steps
/// @param isGone a test for a symptom that a cluster can have while it serves its file system
public record Remedy(String advice, Consumer<LabCluster> steps, Predicate<LabCluster> isGone) {
  /// Creates a remedy for a symptom that is gone if the cluster serves its file system.
  Remedy(String advice, Consumer<LabCluster> steps) {
    this(advice, steps, _ -> true);
  }

  /// Returns this remedy with a test that the waiting call of `c1` has ended. The client makes one
  /// call at a time, so the test's call ends only after that one.
  Remedy forWaitingClient() {
    return new Remedy(
        advice, steps, ceph -> ceph.within(1, ceph.client("c1").begin("stat", "/")::isDone));
  }

  /// Whether the symptom disappears within a few ticks. Tests once a tick, since a test that makes
  /// requests would keep a tick from ending.
  private boolean disappears(LabCluster ceph) {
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
      return health.serves(2 * WATCH)
          && (!complete || disappears(ceph))
          && ceph.crashes().isEmpty();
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
      if (!health.serves(2 * WATCH) || !disappears(ceph)) {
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
