package tern.ceph.causes;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.Map;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.client.ClientState.Standing;
import tern.kernel.cluster.Calls;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Network;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;
import tern.kernel.session.Call;
import tern.kernel.session.Cap;
import tern.kernel.session.Client;
import tern.kernel.session.Session;
import tern.kernel.session.Sessions;

/// Says why each wait that a repair adds ends, as a condition on the rank `m` in every state:
/// whatever it could wait for is under way. A condition fails as soon as its reason is gone, even
/// if nobody waits yet, whereas a hang may need several more rare steps.
///
/// Two waits need no condition. `AwaitReversal` waits for the rank's own journal, and the model
/// takes the step of `AwaitCancel` only when the cancel has arrived.
record WaitReasons(Cluster cluster, Mds m) {
  static final Map<Repair, Predicate<WaitReasons>> ALL =
      Map.ofEntries(
          Map.entry(Repair.FlushUnconnected, WaitReasons::clientsWillConnect),
          Map.entry(Repair.FlushCapNotices, WaitReasons::noticesWillBeConfirmed),
          Map.entry(Repair.AwaitInstance, WaitReasons::clientsWillLearnOfIncarnation),
          Map.entry(Repair.OpenWhenUp, WaitReasons::sessionsWillOpen),
          Map.entry(Repair.AwaitCapExports, WaitReasons::exportedCapsWillBeAnswered),
          Map.entry(Repair.AwaitImportedSessions, WaitReasons::marksWillBeRemoved),
          Map.entry(Repair.DeferClose, WaitReasons::deferredClosesHaveAMark),
          Map.entry(Repair.AnnounceImport, WaitReasons::announcementsWillBeAnswered),
          Map.entry(Repair.WarnAllHolders, WaitReasons::warningsWillBeAnswered),
          Map.entry(Repair.AwaitMigrations, WaitReasons::exportersWillEndImports),
          Map.entry(Repair.AwaitRejoinAck, WaitReasons::rejoinsWillBeAnswered),
          Map.entry(Repair.OpenRejoinSessions, WaitReasons::rejoinedCapsAwaitTheJournal),
          Map.entry(Repair.HoldRejoins, WaitReasons::heldRejoinsAwaitARecovery),
          Map.entry(Repair.HoldStarting, WaitReasons::recoveryAwaitsNoStartingRank));

  /// Returns the repairs whose condition fails at a running rank.
  static TreeSet<Repair> missing(Cluster cluster) {
    var ranks = cluster.mds().values().map(m -> new WaitReasons(cluster, m));
    var running = ranks.filter(it -> it.runs(it.m.rank())).toVector();
    var failing = ALL.entrySet().stream().filter(it -> !running.forAll(it.getValue()));
    return TreeSet.ofAll(failing.map(Map.Entry::getKey));
  }

  /// A mounted client with a cap here is connected, invited, or about to connect.
  private boolean clientsWillConnect() {
    return mounted()
        .forAll(c -> {
          var session =
              m.sessionMap().sessions().get(c).filter(it -> it.state() == Session.State.OPEN);
          var queued = only(Call.CapImport.class, session.toVector().flatMap(Session::outbox));
          return queued.isEmpty() || isConnecting(c);
        });
  }

  private boolean isConnecting(Client c) {
    var line = line(c, m.rank());
    boolean hasSession = cluster.clients().get(c).get().sessions().containsKey(m.rank());
    return line.up()
            .exists(it -> it instanceof Call.RequestOpen || it instanceof Call.ClientReconnect)
        || (hasSession && line.down().exists(Call.Reconnect.class::isInstance))
        || line.down().contains(new Call.Invite());
  }

  /// The flush of each notice, or its answer, is in flight, unless the client is gone. This rank
  /// can handle the answer and the time-out, and delays its resolves only for such a flush or a
  /// migration.
  private boolean noticesWillBeConfirmed() {
    var waiting = m.sessionMap().unconfirmed();
    boolean hasReason = !waiting.isEmpty() || !m.exports().isEmpty() || !m.imports().isEmpty();
    return (hasReason || !m.recovery().resolvesPending())
        && waiting.forAll(c -> Sessions.handlesSession(m, c) && willConfirm(c));
  }

  /// Whether a client will answer each flush of a notice. If its connection has broken, the rank
  /// repeats the flush.
  private boolean willConfirm(Client c) {
    var session = m.sessionMap().sessions().get(c).get();
    var line = line(c, m.rank());
    Predicate<Session.Waiting> isUnderWay =
        flush ->
            line.down().contains(new Call.FlushMsg(flush.seq()))
                || line.up().contains(new Call.FlushMsgAck(flush.seq()))
                || line.up().contains(new Call.Accept());
    return session.state() == Session.State.OPEN
        && (cluster.clients().get(c).get().gone()
            || session.flushes().filter(Session.Waiting::isOfNotice).forAll(isUnderWay));
  }

  /// A client that is sent to this incarnation knows of it, or is about to be asked to reconnect.
  private boolean clientsWillLearnOfIncarnation() {
    return mounted()
        .forAll(c -> {
          int known = cluster.clients().get(c).get().instances().getOrElse(m.rank(), 1);
          var asked = only(Call.Reconnect.class, line(c, m.rank()).down());
          return redirections(c)
              .forAll(peer ->
                  peer.instance() <= known || asked.exists(it -> it.instance() >= peer.instance()));
        });
  }

  /// A client that is opening a session here will get an answer, or see this rank stop.
  private boolean sessionsWillOpen() {
    return m.state() == State.STOPPING
        || m.askedToStop()
        || willAskToReconnect(m.rank())
        || mounted()
            .filter(c ->
                cluster.clients().get(c).get().sessions().get(m.rank()).contains(Standing.OPENING))
            .forAll(c ->
                isConnecting(c)
                    || line(c, m.rank())
                        .down()
                        .exists(
                            it -> it instanceof Call.SessionOpen || it instanceof Call.SessionClose)
                    || m.sessionMap()
                        .sessions()
                        .get(c)
                        .exists(it -> it.state() == Session.State.OPENING));
  }

  /// Caps that this rank has exported from a replica, or their answer, are in flight or in the
  /// authority's journal, or this rank has yet to see a failure.
  private boolean exportedCapsWillBeAnswered() {
    return m.sessionMap()
        .caps()
        .filter(
            (d, caps) -> caps.values().exists(Cap::importing) && m.holds(d) && !m.dirfrag(d).auth())
        .keySet()
        .forAll(d -> others().exists(p -> willAnswerCaps(p, d) || willSeeLeave(p)));
  }

  private boolean willAnswerCaps(Rank p, Dir d) {
    return sent(p, Message.MExportCaps.class).exists(it -> it.dir().equals(d))
        || only(Entry.ESessions.class, mds(p).journal())
            .exists(it -> it.dir().equals(d) && it.from().equals(m.rank()))
        || coming(p, Message.MExportCapsAck.class).exists(it -> it.dir().equals(d));
  }

  /// Each importing mark on a session belongs to an import or to a pending journal entry.
  private boolean marksWillBeRemoved() {
    var marks =
        only(Import.Acking.class, m.imports().values())
            .map(Import.Acking::sessions)
            .appendAll(
                only(Entry.EImportStart.class, m.journal()).map(Entry.EImportStart::sessions))
            .appendAll(only(Entry.ESessions.class, m.journal()).map(Entry.ESessions::sessions))
            .appendAll(
                only(Entry.ERejoinSessions.class, m.journal())
                    .map(Entry.ERejoinSessions::sessions));
    return m.sessionMap()
        .sessions()
        .forAll(it -> it._2.importing() <= marks.count(of -> of.containsKey(it._1)));
  }

  /// A deferred close still has the mark whose removal will carry it out.
  private boolean deferredClosesHaveAMark() {
    return m.sessionMap()
        .sessions()
        .values()
        .forAll(
            it -> !it.closeDeferred() || it.state() != Session.State.OPEN || it.importing() > 0);
  }

  private boolean announcementsWillBeAnswered() {
    return m.imports()
        .forAll(it ->
            !(it._2 instanceof Import.Announcing e) || willAcknowledge(e.bystanders(), it._1));
  }

  private boolean warningsWillBeAnswered() {
    return m.exports()
        .forAll(it ->
            !(it._2 instanceof Export.Warning e)
                || willAcknowledge(e.warningAckWaiting().remove(Rank.NONE), it._1));
  }

  /// Whether each bystander's notification or ack is in flight, unless a map will end the wait.
  private boolean willAcknowledge(TreeSet<Rank> bystanders, Dir d) {
    return bystanders.forAll(p ->
        sent(p, Message.MExportDirNotify.class).exists(it -> it.dir().equals(d) && it.wantsAck())
            || coming(p, Message.MExportDirNotifyAck.class).exists(it -> it.dir().equals(d))
            || willSeeLeave(p));
  }

  /// The exporter of each import is still at work, has sent its last message, or has left.
  private boolean exportersWillEndImports() {
    return m.imports().forAll(it -> willEnd(it._1, it._2));
  }

  private boolean willEnd(Dir d, Import e) {
    var p = e.peer();
    return switch (e) {
      case Import.Announcing _ -> true; // announcementsWillBeAnswered
      case Import.Aborting it -> willAcknowledge(it.bystanders(), d);
      case Import.Acking _ when m.ambiguousImports().containsKey(d) ->
          m.recovery().resolveGather().contains(p);
      default ->
          mds(p).exports().get(d).exists(it -> it.tid() == e.tid())
              || coming(p, Message.MExportDirCancel.class).exists(it -> it.dir().equals(d))
              || coming(p, Message.MExportDirFinish.class)
                  .exists(it -> it.dir().equals(d) && it.last())
              || willSeeLeave(p);
    };
  }

  /// Each rejoin or its ack is in flight, or its receiver has yet to answer or has left.
  private boolean rejoinsWillBeAnswered() {
    return m.recovery()
        .rejoinAckGather()
        .remove(m.rank())
        .forAll(p ->
            !sent(p, Message.MMDSCacheRejoin.class).isEmpty()
                || !coming(p, Message.MMDSCacheRejoinAck.class).isEmpty()
                || (mds(p).state() == State.REJOIN
                    && !mds(p).recovery().rejoinAckSent().contains(m.rank()))
                || mds(p).journal().exists(Entry.ERejoinSessions.class::isInstance)
                || willSeeLeave(p));
  }

  /// A serving rank holds back the caps of a rejoin only while it journals their sessions.
  private boolean rejoinedCapsAwaitTheJournal() {
    return m.state().isRecovering()
        || m.sessionMap().rejoin().capImports().isEmpty()
        || m.journal().exists(Entry.ERejoinSessions.class::isInstance);
  }

  /// Rejoins are held only during a recovery, whose next map or resolve will send them.
  private boolean heldRejoinsAwaitARecovery() {
    var recovery = m.recovery();
    boolean ready =
        m.map().isRejoining()
            && recovery.resolveGather().isEmpty()
            && recovery.openInos().isEmpty();
    return !recovery.rejoinsPending() || (m.map().isDegraded() && !ready);
  }

  /// A starting rank waits for every recovery, so no recovery may wait for it.
  private boolean recoveryAwaitsNoStartingRank() {
    var recovery = m.recovery();
    var awaited =
        m.state() == State.REJOIN
            ? recovery.rejoinGather().addAll(recovery.rejoinAckGather())
            : Waits.missing(m);
    return awaited.forAll(p -> m.map().stateOf(p) != State.STARTING);
  }

  /// Whether a map that this rank has yet to see will show that `p` has failed or stopped.
  private boolean willSeeLeave(Rank p) {
    return m.map().isUp(p) && (!runs(p) || m.map().incarnationOf(p) < mds(p).incarnation());
  }

  private boolean willAskToReconnect(Rank p) {
    return runs(p)
        ? mds(p).state() == State.REPLAY || mds(p).state() == State.RESOLVE
        : cluster.monitor().map().stateOf(p) != State.STOPPED;
  }

  /// Whether `p` is alive, and is the incarnation that the monitor counts as up.
  private boolean runs(Rank p) {
    var map = cluster.monitor().map();
    return !mds(p).halted() && map.isUp(p) && map.incarnationOf(p) == mds(p).incarnation();
  }

  /// Returns this rank's caps, as the `CapExport` messages in flight to a client name them.
  private Vector<Cap.Peer> redirections(Client c) {
    return only(Call.CapExport.class, others().flatMap(p -> line(c, p).down()))
        .map(Call.CapExport::peer)
        .filter(peer -> peer.rank().equals(m.rank()) && peer.capId() != 0);
  }

  private <T extends Message> Vector<T> sent(Rank to, Class<T> type) {
    return inFlight(m.rank(), to, type).filter(it -> it.sender() == m.incarnation());
  }

  private <T extends Message> Vector<T> coming(Rank from, Class<T> type) {
    return inFlight(from, m.rank(), type).filter(it -> it.receiver() == m.incarnation());
  }

  /// Returns the messages of a type that are in a channel, or that its receiver has deferred.
  private <T extends Message> Vector<T> inFlight(Rank from, Rank to, Class<T> type) {
    var deferred = mds(to).recovery().deferred().getOrElse(from, Vector.empty());
    return only(type, deferred.appendAll(Network.channel(cluster.net(), from, to)));
  }

  private static <T> Vector<T> only(Class<T> type, Iterable<?> all) {
    return Vector.ofAll(all).filter(type::isInstance).map(type::cast);
  }

  private Vector<Client> mounted() {
    return cluster.clients().filterValues(k -> k.isMounted()).keySet().toVector();
  }

  private Vector<Rank> others() {
    return cluster.mds().keySet().remove(m.rank()).toVector();
  }

  private Calls.Line line(Client c, Rank r) {
    return Calls.line(cluster.calls(), c, r);
  }

  private Mds mds(Rank r) {
    return cluster.mds().get(r).get();
  }
}
