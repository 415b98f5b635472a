package tern.checker.tools.rules;

import tern.kernel.Assertion;
import tern.kernel.Event.Delivery;
import tern.kernel.Event.HandleCacheRejoin;
import tern.kernel.Event.HandleCacheRejoinAck;
import tern.kernel.MdsMap.State;
import tern.kernel.Message.MCacheExpire;
import tern.kernel.Message.MMDSCacheRejoin;
import tern.kernel.Message.MMDSCacheRejoinAck;

/// The rules for the `rejoin` stage of recovery. Each [CoverageRule] is one rule that the models
/// should exercise. In that stage, recovering and surviving ranks agree on which rank holds which
/// replicas.
final class RejoinRules extends RuleTable {
  RejoinRules() {
    section(Section.RECOVERY);
    sent();
    received();
    expires();
  }

  private void sent() {
    onAnyStep.rule(
        "rejoin.waits",
        "A rank postpones its rejoins until the last resolve message has arrived and its"
            + " lookups by inode number have finished.",
        step -> !step.recovery().rejoinsPending() && step.recoveryAfter().rejoinsPending());
    assertion(
        "rejoin.importing",
        "An assertion fails if a rank sends its rejoins while an import is in progress.",
        Assertion.RejoinSendRejoinsImporting);
    assertion(
        "rejoin.exporting",
        "An assertion fails if a rank sends its rejoins while an export is in progress.",
        Assertion.RejoinSendRejoinsExporting);
    section(Section.RECOVERY_DETAILS);
    onAnyStep.rule(
        "rejoin.weak",
        "A recovering rank sends each other rank a weak rejoin, which lists its replicas of"
            + " that rank's dirfrags.",
        step -> step.sends(MMDSCacheRejoin.class, m -> !m.strong() && !m.dirs().isEmpty()));
    onAnyStep.rule(
        "rejoin.strong",
        "A surviving rank sends each rejoining rank a strong rejoin, which lists its replicas"
            + " of that rank's dirfrags with their nonces.",
        step -> step.sends(MMDSCacheRejoin.class, m -> m.strong() && !m.dirs().isEmpty()));
  }

  private void received() {
    on(HandleCacheRejoin.class)
        .rule(
            "rejoin.weak.declared",
            "A surviving rank that gets a weak rejoin gives each listed replica a new nonce, and"
                + " returns the nonces in its ack.",
            step -> step.serves() && step.sends(MMDSCacheRejoinAck.class, m -> !m.dirs().isEmpty()))
        .rule(
            "rejoin.weak.undeclared",
            "A surviving rank that gets a weak rejoin removes the sender from the replica map of"
                + " each dirfrag that is not listed.",
            step ->
                step.event() instanceof Delivery d
                    && step.serves()
                    && step.before().cache().keySet().exists(x -> step.dropsReplica(x, d.p())))
        .rule(
            "rejoin.weak.recovering",
            "A rejoining rank that gets a weak rejoin gives each listed replica a new nonce, and"
                + " acks only when all rejoins have arrived.",
            step ->
                step.state() == State.REJOIN
                    && step.receives(MMDSCacheRejoin.class, m -> !m.strong())
                    && learns(step))
        .rule(
            "rejoin.strong.recovering",
            "A rejoining rank that gets a strong rejoin restores the sender's entries in its"
                + " replica maps.",
            step ->
                step.state() == State.REJOIN
                    && step.receives(MMDSCacheRejoin.class, MMDSCacheRejoin::strong)
                    && learns(step))
        .rule(
            "rejoin.gathered",
            "When the last rejoin arrives, a rejoining rank sends each rank an ack with new nonces"
                + " for that rank's replicas.",
            step ->
                step.state() == State.REJOIN
                    && step.recoveryAfter().rejoinGather().isEmpty()
                    && step.sends(MMDSCacheRejoinAck.class));
    on(HandleCacheRejoinAck.class)
        .rule(
            "rejoin.acked",
            "A rank that gets a rejoin ack stores the nonces of its replicas.",
            step ->
                step.receives(
                    MMDSCacheRejoinAck.class,
                    m ->
                        m.dirs()
                            .exists(d ->
                                step.after()
                                    .cache()
                                    .get(d._1)
                                    .exists(f -> !f.auth() && f.nonce() == d._2))))
        .rule(
            "rejoin.acked.trimmed",
            "A rank that gets a rejoin ack recreates a replica that it has trimmed since its rejoin.",
            step -> step.after().cache().size() > step.before().cache().size())
        .rule(
            "rejoin.acked.survivor",
            "A surviving rank that gets a rejoin ack may again trim its replicas of the sender's"
                + " dirfrags.",
            step ->
                step.serves()
                    && !step.before()
                        .recovery()
                        .rejoinAckGather()
                        .equals(step.recoveryAfter().rejoinAckGather()));
    onAnyStep.rule(
        "rejoin.done",
        "A rejoining rank that has all rejoins and acks asks the monitor for the state active.",
        step -> step.stateAfter() == State.REJOIN && step.asksFor(State.ACTIVE));
    onAnyStep.rule(
        "rejoin.done.stops",
        "A rejoining rank that had finished stopping before it failed asks the monitor for the"
            + " state stopped instead of active.",
        step -> step.state() == State.REJOIN && step.asksFor(State.STOPPED));
    onNewMap.rule(
        "rejoin.stop",
        "A stop triggers no rejoin, so the stopped rank stays in the other ranks' replica"
            + " maps.",
        step ->
            step.stopped()
                .exists(q ->
                    step.before()
                        .cache()
                        .keySet()
                        .exists(d ->
                            Dirfrags.isReplicaOf(step.before(), d, q)
                                && Dirfrags.isReplicaOf(step.after(), d, q))));
  }

  private static boolean learns(RankStep step) {
    return step.event() instanceof Delivery d
        && step.before()
            .cache()
            .keySet()
            .exists(x ->
                !Dirfrags.isReplicaOf(step.before(), x, d.p())
                    && Dirfrags.isReplicaOf(step.after(), x, d.p()));
  }

  private void expires() {
    section(Section.CANCEL_DETAILS);
    onAnyStep.rule(
        "expire.unsent.resolve",
        "A rank that trims a replica sends no cache expire to an authority in replay or"
            + " resolve.",
        step -> dropsFrom(step, State.REPLAY) || dropsFrom(step, State.RESOLVE));
    onAnyStep.rule(
        "expire.unsent.rejoin",
        "A rank that trims a replica sends no cache expire to a rejoining authority to which"
            + " it has not yet sent its rejoin.",
        step -> dropsFrom(step, State.REJOIN));
  }

  /// Whether the step drops a replica from the cache without sending a cache expire message. Only
  /// replicas whose authoritative rank is in the given state count.
  private static boolean dropsFrom(RankStep step, State state) {
    return step.serves()
        && step.shrinksCache()
        && step.sent(MCacheExpire.class).isEmpty()
        && step.before()
            .cache()
            .keySet()
            .diff(step.after().cache().keySet())
            .exists(d -> {
              var auth = step.authorityBefore(d).first();
              return auth.isSomebody() && step.map().stateOf(auth) == state;
            });
  }
}
