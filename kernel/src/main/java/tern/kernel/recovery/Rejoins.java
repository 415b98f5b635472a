package tern.kernel.recovery;

import static tern.kernel.cache.Authority.authorityOf;
import static tern.kernel.cache.Authority.inodeAuthority;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.function.UnaryOperator;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Effect;
import tern.kernel.Internal;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Rules;
import tern.kernel.Step;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag;
import tern.kernel.cache.Discovery;
import tern.kernel.journal.Entry;
import tern.kernel.session.Client;
import tern.kernel.session.Rejoin;
import tern.kernel.session.RejoinedCaps;
import tern.kernel.session.Sessions;

/// The rejoin phase of a recovery, which rebuilds each replica map from the holders' reports.
public final class Rejoins {
  private Rejoins() {}

  /// Sends rejoin messages, each of which lists this rank's replicas of the receiver's dirfrags. A
  /// recovering rank sends to all ranks in the recovery, and a rank that did not fail sends to the
  /// ranks in `REJOIN`. Sending is put off until all resolve messages have arrived. No migration
  /// may be in progress by then. TLA+: `RejoinSendRejoins`. Ceph: `MDCache::rejoin_send_rejoins`.
  public static Step rejoinSendRejoins(Step t) {
    return t.then(x -> {
      boolean pending =
          !x.mds().recovery().resolveGather().isEmpty() || !x.mds().recovery().unopened().isEmpty();
      var noted = with(x, recovery -> recovery.withRejoinsPending(pending));
      return pending ? noted : sendRejoins(noted);
    });
  }

  /// Sends the rejoin messages that were put off, if any. With the repair `HoldRejoins`, they also
  /// wait until the MDS map shows that the rejoin phase can proceed. TLA+:
  /// `MaybeSendPendingRejoins`. Ceph: `MDCache::maybe_send_pending_rejoins`.
  static Step maybeSendPendingRejoins(Step t) {
    boolean holds = t.rules().repairs(Repair.HoldRejoins) && !t.mds().map().isRejoining();
    return t.mds().recovery().rejoinsPending() && !holds ? rejoinSendRejoins(t) : t;
  }

  private static Step sendRejoins(Step t) {
    var checked =
        t.check(t.mds().imports().isEmpty(), Assertion.RejoinSendRejoinsImporting)
            .check(t.mds().exports().isEmpty(), Assertion.RejoinSendRejoinsExporting);
    boolean strong = t.mds().state() != State.REJOIN;
    var known = strong ? checked.then(Disambiguate::disambiguateOtherImports) : checked;
    return known.then(x -> {
      var to = unsent(x.mds());
      var sent = checkSubtrees(x, to).then(y -> to.foldLeft(y, (z, q) -> sendRejoin(z, q, strong)));
      return sent.then(
          y -> !strong && y.mds().recovery().rejoinGather().isEmpty() ? rejoinGatherFinish(y) : y);
    });
  }

  /// Returns the ranks that need a rejoin message and have not been sent one. TLA+: `Unsent`.
  private static TreeSet<Rank> unsent(Mds m) {
    var unsent = m.recovery().recoverySet().removeAll(m.recovery().rejoinSent());
    return m.state() == State.REJOIN
        ? unsent
        : unsent.filter(q -> m.map().stateOf(q) == State.REJOIN);
  }

  /// Asserts that this rank may send rejoin messages to the ranks in `to`. Every cached subtree
  /// must have a known authority. If a subtree's authority is ambiguous, its exporter must be in
  /// `to` and its importer must not. In Ceph Nautilus the assertion fails if the exporter is
  /// missing from `to` because it was already sent a rejoin message, before another rank failed.
  /// TLA+: `CheckSubtrees`.
  private static Step checkSubtrees(Step t, TreeSet<Rank> to) {
    boolean counts = t.rules().repairs(Repair.CountSentRejoins);
    var rejoining = counts ? to.addAll(t.mds().recovery().rejoinSent()) : to;
    var pairs = t.mds().cache().values().map(Dirfrag::dirAuth);
    var ambiguous = pairs.filter(DirAuth::isAmbiguous);
    return t.check(
            ambiguous.forAll(auth -> rejoining.contains(auth.first())),
            Assertion.RejoinSendRejoinsFirst)
        .check(
            ambiguous.forAll(auth -> !to.contains(auth.second())),
            Assertion.RejoinSendRejoinsSecond)
        .check(!pairs.contains(DirAuth.UNDEF), Assertion.RejoinSendRejoinsOwner);
  }

  /// Sends rank `q` a rejoin message that lists this rank's replicas of the dirfrags of `q`. If
  /// this rank did not fail, `strong` is true, and the message includes the nonce (version number)
  /// that the previous incarnation of `q` gave each replica. A recovering rank knows only the
  /// replicas' names.
  private static Step sendRejoin(Step t, Rank q, boolean strong) {
    var replicas = replicasOf(t, q);
    return with(
            t,
            recovery ->
                recovery
                    .withRejoinSent(recovery.rejoinSent().add(q))
                    .withRejoinAckGather(recovery.rejoinAckGather().add(q)))
        .send(
            q,
            strong
                ? new Message.MMDSCacheRejoin(/* strong= */ true, replicas, TreeMap.empty())
                : new Message.MMDSCacheRejoin(
                    /* strong= */ false,
                    replicas.mapValues(_ -> 0),
                    RejoinedCaps.capExports(
                        t.mds(), t.mds().recovery().foundAt(q).addAll(replicas.keySet()))));
  }

  /// Returns the replicas that this rank holds of dirfrags owned by rank `q`, with their nonces
  /// (version numbers). Subtrees with an ambiguous authority are left out. Such a subtree belongs
  /// to a rank that did not fail, and this rank is still waiting for a message from that rank.
  private static TreeMap<Dir, Integer> replicasOf(Step t, Rank q) {
    var m = t.mds();
    return m.cache()
        .filterKeys(d -> authorityOf(t.tree(), m, d).equals(DirAuth.sole(q)))
        .mapValues(f -> f.nonce());
  }

  /// Whether the repair `AwaitReversal` delays the rejoins that this rank receives. TLA+:
  /// `AwaitsReversal`.
  @Internal
  public static boolean awaitsReversal(Rules rules, Mds m) {
    return rules.repairs(Repair.AwaitReversal)
        && m.journal().exists(it -> it instanceof Entry.EImportFinish finish && !finish.success());
  }

  /// Updates the replica maps to match another rank's rejoin message. If this rank is recovering,
  /// it acknowledges the message only when all rejoin messages have arrived. This may be the
  /// sender's second rejoin message, if it failed after sending the first and is now recovering.
  /// TLA+: `HandleCacheRejoin`. Ceph: `MDCache::handle_cache_rejoin`.
  public static Step handleCacheRejoin(Step t, Rank from, Message.MMDSCacheRejoin message) {
    return switch (t.mds().state()) {
      case ACTIVE, STOPPING -> checkCaps(t, message).then(x -> survive(x, from, message));
      case REJOIN -> checkCaps(t, message).then(x -> gather(x, from, message));
      case STARTING, REPLAY, RESOLVE, RECONNECT, STOPPED, FAILED ->
          t.check(false, Assertion.HandleCacheRejoinState);
    };
  }

  /// Asserts that this rank owns every dirfrag for which a rejoin message carries caps.
  private static Step checkCaps(Step t, Message.MMDSCacheRejoin message) {
    return t.check(
        own(t.mds()).containsAll(message.caps().keySet()), Assertion.HandleCacheRejoinCaps);
  }

  /// Handles a rejoin message at a surviving rank, which acknowledges it immediately. TLA+:
  /// `SurviveRejoin`. Ceph: `MDCache::handle_cache_rejoin_weak`.
  private static Step survive(Step t, Rank from, Message.MMDSCacheRejoin message) {
    var others = own(t.mds()).reject(message.dirs()::containsKey);
    return gathered(weak(forget(t, others, from), from, message), from)
        .then(x -> answer(x, from, message.caps()));
  }

  /// Stops waiting for a rank's rejoin message, and asserts that it was expected.
  private static Step gathered(Step t, Rank from) {
    return t.check(
            t.mds().recovery().rejoinGather().contains(from), Assertion.HandleCacheRejoinGather)
        .then(x -> with(x, y -> y.withRejoinGather(y.rejoinGather().remove(from))));
  }

  private static Step answer(Step t, Rank from, TreeMap<Dir, TreeMap<Client, Integer>> caps) {
    boolean opens =
        t.rules().repairs(Repair.OpenRejoinSessions)
            && !RejoinedCaps.isOpened(t.mds(), RejoinedCaps.clients(caps));
    return opens
        ? RejoinedCaps.openSessions(RejoinedCaps.note(t, from, caps))
        : answer(
            noteAnswer(t, from),
            TreeSet.of(from),
            Rejoin.of(from, caps),
            clientsWithSession(t.mds()));
  }

  /// Records that this rank has acknowledged the rejoin message of rank `to`. This rank may still
  /// owe acknowledgements from its own recovery. When it sends those, the record keeps it from
  /// acknowledging `to` twice. TLA+: `NoteAnswer`.
  private static Step noteAnswer(Step t, Rank to) {
    boolean owes = t.mds().recovery().rejoinAckGather().contains(t.mds().rank());
    return owes && t.rules().repairs(Repair.OpenRejoinSessions)
        ? with(t, x -> x.withRejoinAckSent(x.rejoinAckSent().add(to)))
        : t;
  }

  private static TreeSet<Client> clientsWithSession(Mds m) {
    return TreeSet.ofAll(m.sessionMap().sessions().keySet());
  }

  private static Step forget(Step t, TreeSet<Dir> dirs, Rank holder) {
    return t.foldDown(
        dirs,
        (x, d) -> x.with(m -> m.withDirfrag(d, f -> f.withReplicas(f.replicas().remove(holder)))));
  }

  /// Handles a weak rejoin, which is Ceph's term for the rejoin message of a recovering rank. Each
  /// replica that the message lists gets a new nonce (version number). Ceph:
  /// `MDCache::handle_cache_rejoin_weak`.
  private static Step weak(Step t, Rank from, Message.MMDSCacheRejoin message) {
    return t.foldDown(declared(t, message), (x, d) -> Discovery.replicateDir(x, d, from));
  }

  /// Handles a strong rejoin, which is Ceph's term for the rejoin message of a rank that did not
  /// fail. Each replica that the message lists is recorded with its existing nonce (version
  /// number). Ceph: `MDCache::handle_cache_rejoin_strong`.
  private static Step strong(Step t, Rank from, Message.MMDSCacheRejoin message) {
    return t.foldDown(
        declared(t, message),
        (x, d) ->
            x.with(m ->
                m.withDirfrag(
                    d, f -> f.withReplicas(f.replicas().put(from, message.dirs().get(d).get())))));
  }

  private static TreeSet<Dir> declared(Step t, Message.MMDSCacheRejoin message) {
    return own(t.mds()).filter(message.dirs()::containsKey);
  }

  private static TreeSet<Dir> own(Mds m) {
    return TreeSet.ofAll(m.cache().filterValues(f -> f.auth()).keySet());
  }

  /// Handles a rejoin message at a recovering rank: records the sender's replicas and caps, and
  /// continues the recovery if no other rejoin message is outstanding. TLA+: `GatherRejoin`.
  private static Step gather(Step t, Rank from, Message.MMDSCacheRejoin message) {
    var told =
        message.strong()
            ? strong(t, from, message)
            : weak(forget(t, own(t.mds()), from), from, message);
    return gathered(RejoinedCaps.note(told, from, message.caps()), from)
        .then(x ->
            x.mds().recovery().rejoinGather().isEmpty() && mayAnswer(x)
                ? rejoinGatherFinish(x)
                : x);
  }

  /// Whether the rejoin may continue. In Reef it does so only if this rank has sent its own rejoin
  /// messages, and has not acknowledged the other ranks' since. TLA+: `MayAnswer`.
  private static boolean mayAnswer(Step t) {
    var recovery = t.mds().recovery();
    return !t.rules().reef()
        || recovery.rejoinAckGather().contains(t.mds().rank())
        || unanswered(t).exists(recovery.rejoinSent()::contains);
  }

  /// Continues a recovery once all rejoin messages have arrived. The rank first opens sessions for
  /// the clients that have reconnected or whose caps have arrived. Only when those sessions are
  /// durable does it acknowledge the messages, after which it can end the rejoin phase. Another
  /// failure can make this method run a second time; Ceph Nautilus then opens no more sessions.
  /// TLA+: `RejoinGatherFinish`. Ceph: `MDCache::rejoin_gather_finish`.
  static Step rejoinGatherFinish(Step t) {
    var rejoin = t.mds().sessionMap().rejoin();
    boolean again = t.rules().repairs(Repair.OpenSessionsAgain);
    if (rejoin.clients().isEmpty() || !(again || rejoin.sessions().isEmpty())) {
      return again && RejoinedCaps.opensSessions(t.mds()) ? t : answerRejoins(t);
    }
    return RejoinedCaps.openSessions(
        with(t, x -> x.withRejoinAckGather(x.rejoinAckGather().add(t.mds().rank()))));
  }

  /// Acknowledges the rejoin messages that this recovering rank has gathered, with new nonces.
  /// TLA+: `AnswerRejoins`. Ceph: `MDCache::rejoin_send_acks`.
  private static Step answerRejoins(Step t) {
    var rejoin = t.mds().sessionMap().rejoin();
    var to = unanswered(t);
    var settled =
        with(
            t,
            x ->
                x.withRejoinAckGather(x.rejoinAckGather().remove(t.mds().rank()))
                    .withRejoinAckSent(x.rejoinAckSent().addAll(to)));
    var own = own(t.mds());
    var claimed = RejoinedCaps.reconnectCaps(RejoinedCaps.told(settled), own);
    return answer(raiseNonces(claimed, to), to, rejoin, rejoin.sessions())
        .then(Rejoins::rejoinMaybeDone);
  }

  /// Raises the nonce (version number) of every replica that a rank in `to` holds. An expire that
  /// such a rank has sent since its rejoin message is then obsolete. TLA+: `RaiseNonces`.
  private static Step raiseNonces(Step t, TreeSet<Rank> to) {
    return to.foldLeft(
        t,
        (x, q) ->
            x.foldDown(
                TreeSet.ofAll(nonces(x.mds(), q).keySet()),
                (y, d) -> Discovery.replicateDir(y, d, q)));
  }

  private static TreeSet<Rank> unanswered(Step t) {
    var recovery = t.mds().recovery();
    return recovery.recoverySet().removeAll(recovery.rejoinAckSent());
  }

  /// Imports the caps from rejoin messages (`came`), and sends an acknowledgement to each rank in
  /// `to`. An acknowledgement lists the nonces (version numbers) of that rank's replicas, and the
  /// caps imported from it. Only the caps of the clients in `met`, which have a session here, are
  /// imported. TLA+: `SendAcks`.
  private static Step answer(Step t, TreeSet<Rank> to, Rejoin came, TreeSet<Client> met) {
    var imported = RejoinedCaps.importRejoinedCaps(t, came, met);
    return to.foldLeft(
        imported,
        (x, q) ->
            x.send(
                q,
                new Message.MMDSCacheRejoinAck(
                    nonces(t.mds(), q), RejoinedCaps.rejoinedCaps(imported.mds(), came, q, met))));
  }

  private static TreeMap<Dir, Integer> nonces(Mds m, Rank q) {
    return own(m)
        .filter(d -> m.dirfrag(d).replicas().containsKey(q))
        .foldLeft(TreeMap.empty(), (all, d) -> all.put(d, m.dirfrag(d).replicas().get(q).get()));
  }

  /// Continues a recovery once the sessions that the rejoin phase has opened are durable. If all
  /// rejoin messages have arrived, the rank acknowledges them. Ceph Nautilus fails an assertion
  /// here in two cases: the rank is already active, or it has already acknowledged the messages
  /// because another rank failed and rejoined in the meantime. TLA+: `RejoinOpenSessionsFinish`.
  /// Ceph: `MDCache::rejoin_open_sessions_finish`.
  public static Step rejoinOpenSessionsFinish(Step t, Entry.ERejoinSessions entry) {
    var opened = Sessions.openedByForce(t.replay(entry), entry.sessions());
    return opened.then(x -> {
      var m = x.mds();
      boolean gathered = m.recovery().rejoinGather().isEmpty() && mayAnswer(x);
      boolean owes = m.recovery().rejoinAckGather().contains(m.rank());
      if (!m.map().isActiveOrStopping(m.rank())) {
        var kept = RejoinedCaps.keep(x, TreeSet.ofAll(entry.sessions().keySet()));
        return gathered
            ? kept.check(owes || x.rules().reef(), Assertion.RejoinGatherFinishAnswered)
                .then(Rejoins::rejoinGatherFinish)
            : kept;
      }
      return x.rules().repairs(Repair.OpenRejoinSessions)
          ? answerNoted(x)
          : x.check(!gathered, Assertion.RejoinGatherFinishState);
    });
  }

  /// Sends the rejoin acknowledgements that an active or stopping rank had put off, and imports the
  /// caps from those rejoin messages. Does nothing while sessions for the caps are still being
  /// opened. TLA+: `AnswerNoted`.
  private static Step answerNoted(Step t) {
    var rejoin = t.mds().sessionMap().rejoin();
    var self = t.mds().rank();
    var recovery = t.mds().recovery();
    var owed = recovery.rejoinAckGather().contains(self) ? owed(t) : TreeSet.<Rank>empty();
    var settled = with(t, x -> x.withRejoinAckGather(x.rejoinAckGather().remove(self)));
    return RejoinedCaps.opensSessions(t.mds())
        ? t
        : answer(
            RejoinedCaps.told(settled),
            owed.addAll(rejoin.ranks()),
            rejoin,
            clientsWithSession(t.mds()));
  }

  /// Acknowledges the rejoin messages that are still unacknowledged when this rank becomes active.
  /// A recovering rank acknowledges them only once all have arrived, so some can be left over. This
  /// method acts only with the repair `AnswerWhenActive`; Ceph Nautilus never sends these
  /// acknowledgements. TLA+: `AnswerOwed`.
  static Step answerOwed(Step t) {
    if (!t.rules().repairs(Repair.AnswerWhenActive)) {
      return t;
    }
    boolean atOnce = t.rules().repairs(Repair.AnswerAtOnce);
    if (owed(t).isEmpty()) {
      return atOnce ? answerWithoutCaps(t) : t;
    }
    var owing =
        atOnce
            ? answerWithoutCaps(t)
            : with(t, x -> x.withRejoinAckGather(x.rejoinAckGather().add(t.mds().rank())));
    boolean opens =
        t.rules().repairs(Repair.OpenRejoinSessions)
            && !t.mds().sessionMap().rejoin().clients().isEmpty();
    return opens ? RejoinedCaps.openSessions(owing) : answerNoted(owing);
  }

  /// Acknowledges the owed rejoin messages that bring no caps, and stops counting this rank's own
  /// acknowledgement as missing (repair `AnswerAtOnce`). The other rejoins stay noted with their
  /// caps, so [#answerNoted] no longer reads sets that the next recovery replaces. TLA+:
  /// `AnswerWithoutCaps`.
  private static Step answerWithoutCaps(Step t) {
    var to = owed(t).removeAll(t.mds().sessionMap().rejoin().ranks());
    var settled = with(t, x -> x.withRejoinAckGather(x.rejoinAckGather().remove(t.mds().rank())));
    return answer(settled, to, Rejoin.NONE, TreeSet.empty());
  }

  /// Returns the ranks whose rejoin message has arrived and has not been acknowledged. TLA+:
  /// `Owed`.
  private static TreeSet<Rank> owed(Step t) {
    return unanswered(t).removeAll(t.mds().recovery().rejoinGather());
  }

  /// Handles an authority's acknowledgement of this rank's rejoin message: updates the nonces
  /// (replica version numbers), and notifies clients whose caps have moved. TLA+:
  /// `HandleCacheRejoinAck`. Ceph: `MDCache::handle_cache_rejoin_ack`.
  public static Step handleCacheRejoinAck(Step t, Rank from, Message.MMDSCacheRejoinAck message) {
    var renewed =
        t.foldDown(
            TreeSet.ofAll(message.dirs().keySet()),
            (x, d) -> renew(x, d, message.dirs().get(d).get(), from));
    return renewed
        .then(x -> RejoinedCaps.exportRejoinedCaps(x, from, message.imported()))
        .check(
            t.mds().recovery().rejoinAckGather().contains(from),
            Assertion.HandleCacheRejoinAckGather)
        .then(
            x -> with(x, y -> y.withOpenInos(y.openInos().removeAll(message.imported().keySet()))))
        .then(x -> with(x, y -> y.withRejoinAckGather(y.rejoinAckGather().remove(from))))
        .then(x -> x.mds().state() == State.REJOIN ? rejoinMaybeDone(x) : x);
  }

  /// Gives the replica of `d` the nonce that its authority `from` has sent. A replica that this
  /// rank has trimmed since its rejoin message is created again, because the authority ignores its
  /// expire. Ceph asserts that the locks in the dirfrag are those of a replica, so an empty
  /// directory may escape that assertion. TLA+: `Renew`.
  private static Step renew(Step t, Dir d, int nonce, Rank from) {
    var m = t.mds();
    if (m.holds(d)) {
      return t.check(!m.dirfrag(d).auth(), Assertion.HandleCacheRejoinAckAuth)
          .with(x -> x.withDirfrag(d, f -> f.withNonce(nonce)));
    }
    boolean root = d.equals(Dir.ROOT);
    if (!root && !m.holds(t.tree().parentOf(d))) {
      return t.die(Assertion.HandleCacheRejoinAckIsolated);
    }
    boolean inherits = !root && inodeAuthority(t.tree(), m, d).first().equals(from);
    var replica = Dirfrag.replica(inherits ? DirAuth.INHERIT : DirAuth.sole(from), nonce);
    return t.with(x ->
        x.withInodes(x.inodes().put(d, x.inodes().getOrElse(d, TreeSet.empty())))
            .withCache(x.cache().put(d, replica)));
  }

  /// Ends the rejoin phase if no rejoin message or acknowledgement is outstanding. The rank then
  /// asks the monitor for the state `ACTIVE`, or for `STOPPED` if its previous incarnation had
  /// already asked to stop. If another rank fails and rejoins before that state is granted, the
  /// phase ends a second time, and Ceph Nautilus fails an assertion. TLA+: `RejoinMaybeDone`. Ceph:
  /// `MDCache::open_snaprealms`, `MDSRank::rejoin_done`.
  private static Step rejoinMaybeDone(Step t) {
    var m = t.mds();
    if (!m.recovery().rejoinGather().isEmpty() || !m.recovery().rejoinAckGather().isEmpty()) {
      return t;
    }
    if (m.recovery().rejoinEnded()) {
      return t.check(t.rules().repairs(Repair.EndRejoinOnce), Assertion.OpenSnaprealmsRejoinDone);
    }
    boolean stops = m.askedToStop() && !m.rank().equals(Rank.ROOT);
    return with(t, x -> x.withRejoinEnded(true))
        .owe(new Effect.Ask(stops ? State.STOPPED : State.ACTIVE));
  }

  /// Requests a replica of the root dirfrag if this rank has just left `REJOIN` without one,
  /// because it owns no subtree. TLA+: `OpenRoot`. Ceph: `MDCache::open_root`.
  ///
  /// @param before the rank's previous MDS map
  static Step openRoot(Step t, MdsMap before) {
    var m = t.mds();
    boolean recovered =
        before.stateOf(m.rank()) == State.REJOIN && m.map().isActiveOrStopping(m.rank());
    return recovered && !m.holds(Dir.ROOT) ? Discovery.discoverDirFrag(t, Rank.ROOT, Dir.ROOT) : t;
  }

  private static Step with(Step t, UnaryOperator<Recovery> change) {
    return t.with(m -> m.withRecovery(change.apply(m.recovery())));
  }
}
