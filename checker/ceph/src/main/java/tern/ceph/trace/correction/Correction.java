package tern.ceph.trace.correction;

import io.vavr.collection.Vector;
import java.util.Locale;
import tern.kernel.Repair;
import tern.kernel.cluster.Model;

/// A change to the model after a release, made because real Ceph behaves differently, or because a
/// repair was wrong.
///
/// The kernel does not keep the earlier behaviour. If a trace that predates a correction fails
/// within that correction's [Footprint], Tern lists the correction as a possible cause.
public enum Correction {
  NEWEST_MAP(
      /* revision= */ 1,
      "The monitor grants a state only to a rank that has seen its newest map.",
      Footprint.ofSteps(m -> canFail(m) || canPublishDuringStop(m))),

  ALWAYS_RECONNECT(
      /* revision= */ 1,
      "A recovering rank passes through the state reconnect even if it has no sessions.",
      Footprint.ofSteps(Correction::canFail).adding("resolveDone")),

  SNAPSHOT_TABLE(
      /* revision= */ 1,
      "A rank asks rank 0 for the snapshot table before it sends a survivor's resolve or leaves reconnect.",
      Footprint.ofSteps(Correction::canFail)
          .adding("snapTable", "HandleTableQuery", "HandleTableQueryReply")),

  RECOVERED_ROOT(
      /* revision= */ 1,
      "A recovered rank that owns no subtree has no root dirfrag, and discovers it once it is active.",
      Footprint.ofSteps(Correction::canFail)),

  RECONNECTED_CAP(
      /* revision= */ 1,
      "A recovering rank sends no import message for a cap that a client has reconnected.",
      Footprint.ofSteps(m -> canFail(m) && hasClients(m)).adding("ReissueCaps")),

  PENDING_DISCOVERS(
      /* revision= */ 1,
      "A rank keeps each discover, and the inode at which it starts, until the reply arrives, and repeats it to a rank that can answer again.",
      Footprint.ofSteps(m -> canFail(m) || m.bounds().restarts() > 0 || canTrimBaseOfDiscover(m))
          .adding("discovers")),

  SPLIT_LOCK(
      /* revision= */ 1,
      "A split waits for an answer from every rank that holds the directory's inode.",
      Footprint.ofSteps(m -> m.shape().settings().renames())),

  // The added step is fair, so a state that was at rest may no longer be.
  UNKNOWN_SESSION(
      /* revision= */ 1,
      "A session that its client does not know of goes stale, and the client is evicted.",
      Footprint.NONE.changing("RestInv", "StopEndsInv", "WaitersInv")),

  EMPTY_RESOLVE(
      /* revision= */ 1,
      "A resolve without other ranks ends only with the repair FinishEmptyResolve, which was a part of ForgetStopped.",
      Footprint.ofSteps(m -> canFail(m) && m.repairs().contains(Repair.ForgetStopped))),

  REJOIN_NONCES(
      /* revision= */ 1,
      "A recovering rank raises the nonce of every replica when it answers the rejoins.",
      Footprint.ofSteps(Correction::canFail)),

  REJOIN_ENDS_ONCE(
      /* revision= */ 1,
      "A recovering rank aborts if its rejoin ends a second time.",
      Footprint.ofSteps(Correction::canFail).adding("rejoinEnded")),

  LATE_SYNC(
      /* revision= */ 1,
      "A journal entry may complete before an exporter's earlier sync of the journal.",
      Footprint.NONE),

  EARLY_TRIM(
      /* revision= */ 1,
      "A rank may trim its cache within the step that reverses an import or ends an export.",
      Footprint.NONE.adding(
          "HandleMdsMapAndTrim", "HandleResolveAndTrim", "HandleExportNotifyAckAndTrim")),

  FENCED_CLIENT(
      /* revision= */ 2,
      "A recovering rank that owns a subtree must evict a silent client. SpareForcedSessions applies only to other ranks, and closes the session.",
      Footprint.ofSteps(m -> m.bounds().failures() > 0 && hasClients(m))),

  RESUMED_QUEUE(
      /* revision= */ 2,
      "ResumeAfterCancel processes the export queue only when the cluster is not degraded.",
      Footprint.ofSteps(
          m -> m.bounds().failures() > 0 && m.repairs().contains(Repair.ResumeAfterCancel))),

  REEF_RECOVERY_SET(
      /* revision= */ 2,
      "Reef computes the recovery set when a rank enters resolve.",
      Footprint.ofSteps(m -> m.bounds().failures() > 0 && m.reef())),

  SINGLE_FLUSH(
      /* revision= */ 2,
      "The flush before an export ends once, even if both named and anonymous clients have caps.",
      Footprint.ofSteps(m -> !m.shape().caps().isEmpty() && hasClients(m))),

  NARROWER_INVARIANTS(
      /* revision= */ 2,
      "CapsInv, ClientCapsInv, QuietRecoveryInv, ReplicaMapInv, RestInv and StopEndsInv demand no more than Ceph promises.",
      Footprint.NONE.changing(
          "CapsInv", "QuietRecoveryInv", "ReplicaMapInv", "RestInv", "StopEndsInv")),

  RECORDED_EVICTION(
      /* revision= */ 3,
      "Every eviction of a live client violates EvictionInv. With SpareForcedSessions, a client without a session answers, and is not evicted.",
      Footprint.ofSteps(m -> canFail(m) && hasClients(m))),

  FORMER_HOLDERS(
      /* revision= */ 3,
      "With DropStoppedReplicas, an importer takes over a serving holder of a replica only if that is a bystander.",
      Footprint.ofSteps(m ->
          m.shape().ranks() > 2
              && m.bounds().stops() + m.bounds().trims() > 0
              && m.repairs().contains(Repair.DropStoppedReplicas))),

  SPLIT_REPLICA(
      /* revision= */ 3,
      "With KeepFrozenRoot, a resolve may split a frozen replica into parts of the same owner.",
      Footprint.ofSteps(m -> canFail(m) && m.repairs().contains(Repair.KeepFrozenRoot))),

  LATE_NOTIFY_ACK(
      /* revision= */ 3,
      "IgnoreAckForMissingDir also applies to a bystander's ack.",
      Footprint.ofSteps(
          m -> m.bounds().restarts() > 0 && m.repairs().contains(Repair.IgnoreAckForMissingDir))),

  RESTARTED_PEER(
      /* revision= */ 3,
      "With ForgetStopped, no rank waits for the rejoin ack of a rank that has stopped and started again.",
      Footprint.ofSteps(
          m -> m.bounds().restarts() > 0 && m.repairs().contains(Repair.ForgetStopped))),

  CANCELLED_FLUSH(
      /* revision= */ 3,
      "With FlushUnconnected, a failure or a stop cancels an export that waits for a client to connect.",
      Footprint.ofSteps(m ->
          (canFail(m) || m.bounds().stops() > 0)
              && hasClients(m)
              && m.repairs().contains(Repair.FlushUnconnected))),

  // The look-up is a step of its own, or a part of a second migration.
  REVERSED_LOOKUP(
      /* revision= */ 3,
      "The reversal of an import wakes the look-ups of dirfrags inside its subtree, when that unfreezes.",
      Footprint.ofSteps(
          m -> isNested(m) && canFail(m) && (m.bounds().lookups() > 0 || canMigrateTwice(m)))),

  DELAYED_DATA(
      /* revision= */ 3,
      "ReleaseSessions also drops the data that mds_inject_migrator_session_race has delayed.",
      Footprint.ofSteps(m ->
          m.shape().settings().injectSessionRace()
              && m.repairs().contains(Repair.ReleaseSessions))),

  EXEMPT_CAP(
      /* revision= */ 3,
      "CapsInv lets a client lose a cap with any session that a replica holder has ended.",
      Footprint.NONE.changing("CapsInv")),

  DELAYED_PREP(
      /* revision= */ 4,
      "With FlushUnconnected, an export waits for an unconnected client before its prep, and also for a gathered cap.",
      Footprint.ofSteps(m -> hasClients(m) && m.repairs().contains(Repair.FlushUnconnected))),

  // A rank must have swallowed a nested subtree, or have met a second owner after three failures.
  REJOIN_ACK_AUTH(
      /* revision= */ 4,
      "A rank aborts if a rejoin ack names a dirfrag for which it has the auth bit.",
      Footprint.ofSteps(
          m -> (isNested(m) && canFail(m) && canMigrateTwice(m)) || m.bounds().failures() > 2)),

  STOPPED_SESSION(
      /* revision= */ 4,
      "A client closes its session with a rank that has stopped.",
      Footprint.ofSteps(m -> m.bounds().stops() > 0 && hasClients(m)).adding("ClientHandleMdsMap")),

  UNBOOTED_RANK(
      /* revision= */ 4,
      "In the spec, as in the kernel, a rank that can never boot violates RestInv.",
      Footprint.NONE.changing("RestInv")),

  // The client gives up a cap after one failure, and reconnects after another.
  UNHEARD_RECONNECT(
      /* revision= */ 5,
      "In the kernel, as in the spec, a client that reconnects remembers the caps that it has given up.",
      Footprint.ofSteps(m ->
          hasClients(m)
              && m.repairs().contains(Repair.MatchCapExport)
              && (m.bounds().failures() > 1 || !m.kills().isEmpty()))),

  ENDED_CAP(
      /* revision= */ 6,
      "A client records that its cap has ended with its session at a replica holder, and CapsInv exempts the cap only then.",
      Footprint.ofSteps(m -> m.shape().clients().values().exists(it -> !it.elsewhere().isEmpty()))
          .changing("CapsInv")),

  HALTED_STOP(
      /* revision= */ 6,
      "A rank that has crashed at the end of its stop counts as stopped, so a state can be quiescent without it.",
      Footprint.NONE.changing("RestInv")),

  DEFERRED_IN_REJOIN(
      /* revision= */ 7,
      "With FlushCapNotices, a rank in rejoin keeps a client's requests and releases until it is active.",
      Footprint.ofSteps(
              m -> canFail(m) && hasClients(m) && m.repairs().contains(Repair.FlushCapNotices))
          .adding("RetryClientSession")),

  // Before this revision, a client released only a cap that an authority had gathered.
  LAST_ISSUE(
      /* revision= */ 8,
      "A rank accepts a release that has crossed a grant of the cap.",
      Footprint.ofSteps(m -> canFail(m) && hasClients(m) && m.bounds().gathers() > 0)
          .adding("ClientReleaseCap", "DelayCapRelease"));

  final int revision;
  final String sentence;

  @SuppressWarnings("ImmutableEnumChecker") // its vectors are immutable, and its test is pure
  final Footprint footprint;

  /// Creates a correction.
  ///
  /// @param revision the first revision of the model that has the correction
  /// @param sentence says how the corrected model behaves
  Correction(int revision, String sentence, Footprint footprint) {
    this.revision = revision;
    this.sentence = sentence;
    this.footprint = footprint;
  }

  /// Returns the corrections that a revision of the model lacks.
  static Vector<Correction> after(int revision) {
    return Vector.of(values()).filter(it -> it.revision > revision);
  }

  /// Returns the name that users see, such as `newest-map`.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static boolean canFail(Model model) {
    return model.bounds().failures() > 0 || !model.kills().isEmpty();
  }

  private static boolean hasClients(Model model) {
    return !model.shape().clients().isEmpty();
  }

  private static boolean isNested(Model model) {
    return model.shape().parent().size() > 2;
  }

  private static boolean canMigrateTwice(Model model) {
    var bounds = model.bounds();
    int otherExports =
        bounds.queued() + bounds.drains() + bounds.stops() + bounds.empties() + bounds.repins();
    return bounds.exports() > 1 || otherExports > 0;
  }

  /// Whether the monitor can publish a map that a stopping rank has not seen when it asks to stop.
  private static boolean canPublishDuringStop(Model model) {
    var bounds = model.bounds();
    int otherMaps =
        bounds.stops() - 1 + bounds.epochs() + bounds.lapses() + model.shape().untargeted().size();
    return bounds.stops() > 0 && otherMaps > 0;
  }

  /// Whether a rank can trim an inode at which a discover starts. It never trims that of the root.
  private static boolean canTrimBaseOfDiscover(Model model) {
    var bounds = model.bounds();
    return bounds.trims() + bounds.stops() > 0
        && (isNested(model) || bounds.lookups() + bounds.requests() > 0);
  }
}
