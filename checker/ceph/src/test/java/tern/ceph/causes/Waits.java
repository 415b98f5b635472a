package tern.ceph.causes;

import io.vavr.collection.TreeSet;
import java.util.List;
import tern.ceph.causes.Frame.Rule;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;
import tern.kernel.journal.Replay.Standing;
import tern.kernel.recovery.Boot;

/// The guards of `ManyMigrations`: what one rank must wait for before it sends a message, takes a
/// dirfrag or asks for a state.
final class Waits {
  static final List<Rule> RULES =
      List.of(
          new Rule("Begin: no export begins during a recovery", Waits::beginsWhenWhole),
          new Rule("SendData: the journal is synced", Waits::sendsDurableData),
          new Rule("Log: an ack follows the durable Start", Waits::acknowledgesDurableStart),
          new Rule("Log: a finish follows the durable Export", Waits::finishesDurableExport),
          new Rule("SendResolve: no migration is open", Waits::resolvesWhenIdle),
          new Rule(
              "Learn: only a resolve or a stop ends the wait for a rank", Waits::awaitsResolves),
          new Rule("EndResolve: no resolve is missing", Waits::takesAfterAllResolves),
          new Rule("Settled: no import is in doubt, and no Abort is pending", Waits::isSettled),
          new Rule("Begin: a recovery ends after all rejoin acks", Waits::awaitsRejoinAcks),
          new Rule("Stop: a rank stops with an empty journal", Waits::stopsEmpty));

  private Waits() {}

  private static boolean beginsWhenWhole(RankStep step) {
    var map = step.after().map();
    return step.sent(Message.MExportDirPrep.class).isEmpty()
        || (!map.isDegraded() && map.isActiveOrStopping(step.after().rank()));
  }

  private static boolean sendsDurableData(RankStep step) {
    return step.sent(Message.MExportDir.class)
        .flatMap(data -> data.replicas().keySet())
        .forAll(d -> isDurably(step, d, Standing.OWNED));
  }

  private static boolean acknowledgesDurableStart(RankStep step) {
    return step.sent(Message.MExportDirAck.class)
        .forAll(ack ->
            step.after().imports().getOrElse(ack.dir(), null) instanceof Import.Acking
                && isDurably(step, ack.dir(), Standing.AMBIGUOUS));
  }

  private static boolean finishesDurableExport(RankStep step) {
    return step.sent(Message.MExportDirFinish.class)
        .forAll(finish -> !step.after().durable().containsKey(finish.dir()));
  }

  /// Whether the durable journal says this of `d`, and no pending entry concerns it.
  private static boolean isDurably(RankStep step, Dir d, Standing standing) {
    return step.after().durable().get(d).contains(standing)
        && !step.after().journal().exists(entry -> covered(step, entry).contains(d));
  }

  private static TreeSet<Dir> covered(RankStep step, Entry entry) {
    return switch (entry) {
      case Entry.EImportStart it -> RankStep.covered(step.tree(), it.dir(), it.bounds());
      case Entry.EImportFinish it -> RankStep.covered(step.tree(), it.dir(), it.bounds());
      case Entry.EExport it -> RankStep.covered(step.tree(), it.dir(), it.bounds());
      default -> TreeSet.empty();
    };
  }

  private static boolean resolvesWhenIdle(RankStep step) {
    var m = step.after();
    return step.sent(Message.MMDSResolve.class).isEmpty()
        || (m.exports().isEmpty()
            && m.imports().isEmpty()
            && !m.journal().exists(Entry.EExport.class::isInstance));
  }

  /// Returns the ranks whose resolve a recovering rank awaits. It awaits none once it has asked for
  /// the next state, even if another rank fails. TLA+: `missing`.
  static TreeSet<Rank> missing(Mds m) {
    return switch (m.state()) {
      case REPLAY -> Boot.others(m.map(), m.rank());
      case RESOLVE -> m.recovery().resolveDone() ? TreeSet.empty() : m.recovery().resolveGather();
      default -> TreeSet.empty();
    };
  }

  private static boolean awaitsResolves(RankStep step) {
    var present = Boot.others(step.after().map(), step.after().rank());
    return step.event() instanceof Event.BootStart
        || missing(step.before())
            .removeAll(missing(step.after()))
            .forAll(q -> step.receives(Message.MMDSResolve.class, q) || !present.contains(q));
  }

  private static boolean takesAfterAllResolves(RankStep step) {
    return !step.after().state().isRecovering()
        || missing(step.after()).isEmpty()
        || step.had(Stake.DOUBT).retainAll(step.has(Stake.OWNED)).isEmpty()
        || step.event() instanceof Event.BootStart;
  }

  private static boolean isSettled(RankStep step) {
    if (step.sent(Message.MMDSCacheRejoinAck.class).isEmpty() && !endsRecovery(step)) {
      return true;
    }
    return !step.is().values().exists(it -> it == Stake.DOUBT || it == Stake.CONCEDED)
        && !step.after()
            .journal()
            .exists(it -> it instanceof Entry.EImportFinish finish && !finish.success());
  }

  private static boolean endsRecovery(RankStep step) {
    return step.after().state().isRecovering() && step.asksFor(State.ACTIVE);
  }

  /// Returns the ranks that have acknowledged this rank's rejoin.
  private static TreeSet<Rank> heard(Mds m) {
    return m.recovery().rejoinSent().removeAll(m.recovery().rejoinAckGather());
  }

  private static boolean awaitsRejoinAcks(RankStep step) {
    var m = step.after();
    if (m.state() != State.REJOIN) {
      return !endsRecovery(step);
    }
    var others = Boot.others(m.map(), m.rank());
    var newlyHeard = heard(m).removeAll(heard(step.before())).retainAll(others);
    return newlyHeard.forAll(q -> step.receives(Message.MMDSCacheRejoinAck.class, q))
        && (!endsRecovery(step) || heard(m).containsAll(others));
  }

  private static boolean stopsEmpty(RankStep step) {
    var m = step.after();
    return !step.asksFor(State.STOPPED)
        || (m.durable().isEmpty()
            && m.journal().isEmpty()
            && m.exports().isEmpty()
            && m.imports().isEmpty());
  }
}
