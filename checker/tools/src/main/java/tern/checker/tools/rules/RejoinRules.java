package tern.checker.tools.rules;

import java.util.List;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Event.AtRank;
import tern.kernel.Event.Delivery;
import tern.kernel.Event.HandleCacheRejoin;
import tern.kernel.Event.HandleCacheRejoinAck;
import tern.kernel.Event.HandleMdsMap;
import tern.kernel.MdsMap.State;
import tern.kernel.Message.MCacheExpire;
import tern.kernel.Message.MMDSCacheRejoin;
import tern.kernel.Message.MMDSCacheRejoinAck;
import tern.kernel.Rank;
import tern.kernel.cache.Authority;

/// The rules for the `rejoin` stage of recovery. Each [CoverageRule] is one rule that the models
/// should exercise. In that stage, recovering and surviving ranks agree on which rank holds which
/// replicas.
final class RejoinRules {
  private RejoinRules() {}

  static List<CoverageRule> rows() {
    return expires(received(sent(new RuleListBuilder().section("1.12")))).rows();
  }

  private static RuleListBuilder sent(RuleListBuilder table) {
    return table
        .step(
            "rejoin.waits",
            "A rank postpones its rejoins until the last resolve message has arrived and its"
                + " lookups by inode number have finished.",
            AtRank.class,
            step -> !step.recovery().rejoinsPending() && step.recoveryAfter().rejoinsPending())
        .assertion(
            "rejoin.importing",
            "An assertion fails if a rank sends its rejoins while an import is in progress.",
            Assertion.RejoinSendRejoinsImporting)
        .assertion(
            "rejoin.exporting",
            "An assertion fails if a rank sends its rejoins while an export is in progress.",
            Assertion.RejoinSendRejoinsExporting)
        .section("3.9")
        .step(
            "rejoin.weak",
            "A recovering rank sends each other rank a weak rejoin, which lists its replicas of"
                + " that rank's dirfrags.",
            AtRank.class,
            step ->
                !step.recipients(MMDSCacheRejoin.class, m -> !m.strong() && !m.dirs().isEmpty())
                    .isEmpty())
        .step(
            "rejoin.strong",
            "A surviving rank sends each rejoining rank a strong rejoin, which lists its replicas"
                + " of that rank's dirfrags with their nonces.",
            AtRank.class,
            step ->
                !step.recipients(MMDSCacheRejoin.class, m -> m.strong() && !m.dirs().isEmpty())
                    .isEmpty());
  }

  private static RuleListBuilder received(RuleListBuilder table) {
    return table
        .step(
            "rejoin.weak.declared",
            "A surviving rank that gets a weak rejoin gives each listed replica a new nonce, and"
                + " returns the nonces in its ack.",
            HandleCacheRejoin.class,
            step ->
                step.serves()
                    && !step.recipients(MMDSCacheRejoinAck.class, m -> !m.dirs().isEmpty())
                        .isEmpty())
        .step(
            "rejoin.weak.undeclared",
            "A surviving rank that gets a weak rejoin removes the sender from the replica map of"
                + " each dirfrag that is not listed.",
            HandleCacheRejoin.class,
            step ->
                step.event() instanceof Delivery d
                    && step.serves()
                    && step.before().cache().keySet().exists(x -> forgets(step, x, d.p())))
        .step(
            "rejoin.weak.recovering",
            "A rejoining rank that gets a weak rejoin gives each listed replica a new nonce, and"
                + " acks only when all rejoins have arrived.",
            HandleCacheRejoin.class,
            step ->
                step.state() == State.REJOIN
                    && step.receives(MMDSCacheRejoin.class, m -> !m.strong())
                    && learns(step))
        .step(
            "rejoin.strong.recovering",
            "A rejoining rank that gets a strong rejoin restores the sender's entries in its"
                + " replica maps.",
            HandleCacheRejoin.class,
            step ->
                step.state() == State.REJOIN
                    && step.receives(MMDSCacheRejoin.class, MMDSCacheRejoin::strong)
                    && learns(step))
        .step(
            "rejoin.gathered",
            "When the last rejoin arrives, a rejoining rank sends each rank an ack with new nonces"
                + " for that rank's replicas.",
            HandleCacheRejoin.class,
            step ->
                step.state() == State.REJOIN
                    && step.recoveryAfter().rejoinGather().isEmpty()
                    && !step.recipients(MMDSCacheRejoinAck.class, _ -> true).isEmpty())
        .step(
            "rejoin.acked",
            "A rank that gets a rejoin ack stores the nonces of its replicas.",
            HandleCacheRejoinAck.class,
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
        .step(
            "rejoin.acked.trimmed",
            "A rank that gets a rejoin ack recreates a replica that it has trimmed since its rejoin.",
            HandleCacheRejoinAck.class,
            step -> step.after().cache().size() > step.before().cache().size())
        .step(
            "rejoin.acked.survivor",
            "A surviving rank that gets a rejoin ack may again trim its replicas of the sender's"
                + " dirfrags.",
            HandleCacheRejoinAck.class,
            step ->
                step.serves()
                    && !step.before()
                        .recovery()
                        .rejoinAckGather()
                        .equals(step.recoveryAfter().rejoinAckGather()))
        .step(
            "rejoin.done",
            "A rejoining rank that has all rejoins and acks asks the monitor for the state active.",
            AtRank.class,
            step -> step.map().stateOf(step.rank()) == State.REJOIN && step.asksFor(State.ACTIVE))
        .step(
            "rejoin.done.stops",
            "A rejoining rank that had finished stopping before it failed asks the monitor for the"
                + " state stopped instead of active.",
            AtRank.class,
            step -> step.state() == State.REJOIN && step.asksFor(State.STOPPED))
        .step(
            "rejoin.stop",
            "A stop triggers no rejoin, so the stopped rank stays in the other ranks' replica"
                + " maps.",
            HandleMdsMap.class,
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

  private static boolean forgets(RankStep step, Dir d, Rank who) {
    return Dirfrags.isReplicaOf(step.before(), d, who)
        && !Dirfrags.isReplicaOf(step.after(), d, who);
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

  private static RuleListBuilder expires(RuleListBuilder table) {
    return table
        .section("3.7")
        .step(
            "expire.unsent.resolve",
            "A rank that trims a replica sends no cache expire to an authority in replay or"
                + " resolve.",
            AtRank.class,
            step -> dropsFrom(step, State.REPLAY) || dropsFrom(step, State.RESOLVE))
        .step(
            "expire.unsent.rejoin",
            "A rank that trims a replica sends no cache expire to a rejoining authority to which"
                + " it has not yet sent its rejoin.",
            AtRank.class,
            step -> dropsFrom(step, State.REJOIN));
  }

  /// Whether the step drops a replica from the cache without sending a cache expire message. Only
  /// replicas whose authoritative rank is in the given state count.
  private static boolean dropsFrom(RankStep step, State state) {
    return step.serves()
        && step.after().cache().size() < step.before().cache().size()
        && step.sent(MCacheExpire.class).isEmpty()
        && step.before()
            .cache()
            .keySet()
            .diff(step.after().cache().keySet())
            .exists(d -> {
              var auth = Authority.authorityOf(step.tree(), step.before(), d).first();
              return auth.isSomebody() && step.map().stateOf(auth) == state;
            });
  }
}
