package tern.kernel.session;

import static tern.kernel.cache.Freezing.canAuthPin;
import static tern.kernel.session.Sessions.fold;
import static tern.kernel.session.Sessions.tellCounted;
import static tern.kernel.session.Sessions.with;

import io.vavr.Tuple;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.function.UnaryOperator;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.Transition;
import tern.kernel.Turn;
import tern.kernel.journal.Entry;
import tern.kernel.session.Cap.Imported;
import tern.kernel.session.Cap.Peer;

/// The caps that reconnecting clients report to a recovering rank. The rank recreates those on its
/// own dirfrags, and sends the others to their authority in its rejoin message.
///
/// TLA+: module `Reconnecting`. Ceph: `MDCache`.
public final class RejoinedCaps {
  private RejoinedCaps() {}

  /// Recreates the caps that reconnecting clients have reported on `own`, the dirfrags that this
  /// rank owns, and forgets those reports. The clients get no message. TLA+: `ReconnectCaps`. Ceph:
  /// `Server::handle_client_reconnect`.
  public static Step reconnectCaps(Step t, TreeSet<Dir> own) {
    var reconnected = t.mds().sessionMap().reconnected();
    return t.foldDown(
        own.filter(reconnected::containsKey),
        (x, d) -> {
          var caps = reconnected.get(d).get();
          return forget(fold(x, caps.keySet(), (y, c) -> reclaim(y, d, c, caps.get(c).get())), d);
        });
  }

  /// Grants or revokes permissions of the caps that clients have reconnected, outside freezing and
  /// frozen subtrees. Ceph does so only if the permissions change, so this event may never happen.
  /// TLA+: `ReissueCaps`. Ceph: `MDCache::reissue_all_caps`, `Locker::issue_caps`.
  public static Transition reissueCaps(Turn turn) {
    return turn.serving()
        .when("dirs # {}", m -> !reissuable(m).isEmpty())
        .act(t -> reissueCaps(t, reissuable(t.mds())));
  }

  /// Sends a grant for each cap in `dirs` that has not been sent since its client reconnected.
  public static Step reissueCaps(Step t, TreeSet<Dir> dirs) {
    return t.foldDown(dirs, (x, d) -> fold(x, unissued(x.mds(), d), (y, c) -> grant(y, d, c)));
  }

  private static TreeSet<Dir> reissuable(Mds m) {
    return TreeSet.ofAll(m.sessionMap().caps().keySet())
        .filter(d -> m.holds(d) && canAuthPin(m, d) && !unissued(m, d).isEmpty());
  }

  /// Returns the clients with an open session whose caps on the file in `d` have not been sent
  /// since they reconnected. TLA+: `Unissued`.
  private static TreeSet<Client> unissued(Mds m, Dir d) {
    return TreeSet.ofAll(
        m.sessionMap()
            .capsOn(d)
            .filter((c, cap) -> cap.seq() == 0 && !cap.importing() && Sessions.isOpen(m, c))
            .keySet());
  }

  private static Step grant(Step t, Dir d, Client c) {
    var cap = capOf(t, d, c).sent();
    return tellCounted(store(t, d, c, cap), c, new Call.CapGrant(d, cap.seq()));
  }

  private static Step forget(Step t, Dir d) {
    return with(t, map -> map.withoutReconnected(d));
  }

  /// Recreates a cap with the id that its client has reported. If the client already has a cap on
  /// that file at this rank, the two merge, which raises its sequence number. TLA+: `Reclaim`.
  /// Ceph: `CInode::reconnect_cap`.
  private static Step reclaim(Step t, Dir d, Client c, int capId) {
    return t.mds().sessionMap().capsOn(d).containsKey(c)
        ? store(t, d, c, capOf(t, d, c).sent())
        : with(
            t,
            map ->
                map.withReclaimed(
                    d,
                    c,
                    new Cap(capId, /* seq= */ 0, /* mseq= */ 0, /* importing= */ false),
                    true));
  }

  private static Cap capOf(Step t, Dir d, Client c) {
    return t.mds().sessionMap().capsOn(d).get(c).get();
  }

  private static Step store(Step t, Dir d, Client c, Cap cap) {
    return with(t, map -> map.withReclaimed(d, c, cap, false));
  }

  /// Returns the caps that reconnecting clients have reported on `theirs`, a set of dirfrags that
  /// another rank owns. TLA+: `CapExports`. Ceph: `MDCache::rejoin_send_rejoins`.
  public static TreeMap<Dir, TreeMap<Client, Integer>> capExports(Mds m, Iterable<Dir> theirs) {
    return m.sessionMap().reconnected().filterKeys(TreeSet.ofAll(theirs)::contains);
  }

  /// Returns the clients that hold the caps in a rejoin message. TLA+: `ClientsOf`.
  public static TreeSet<Client> clients(TreeMap<Dir, TreeMap<Client, Integer>> caps) {
    return caps.values().foldLeft(TreeSet.empty(), (all, on) -> all.addAll(on.keySet()));
  }

  /// Records the caps in a rejoin message, and that their clients need sessions. TLA+: `NoteCaps`.
  public static Step note(Step t, Rank from, TreeMap<Dir, TreeMap<Client, Integer>> caps) {
    return change(
        t, rejoin -> rejoin.withClients(rejoin.clients().addAll(clients(caps))).noted(from, caps));
  }

  private static Step change(Step t, UnaryOperator<Rejoin> change) {
    return with(t, map -> map.withRejoin(change.apply(map.rejoin())));
  }

  /// Forgets the caps recorded from rejoin messages, because those messages are about to be
  /// acknowledged. TLA+: `capImports` in `AnswerRejoins`.
  public static Step told(Step t) {
    return change(t, rejoin -> rejoin.withCapImports(TreeMap.empty()));
  }

  /// Starts to open sessions for the clients that were found to need one during the rejoin phase.
  /// One journal entry covers all these sessions. TLA+: `OpenRejoinedSessions`. Ceph:
  /// `MDCache::process_imported_caps`.
  public static Step openSessions(Step t) {
    var clients = t.mds().sessionMap().rejoin().clients();
    var expected = Sessions.expected(t.mds(), clients);
    return Sessions.prepareForceOpenSessions(
            change(t, rejoin -> rejoin.withClients(TreeSet.empty())), clients)
        .submit(new Entry.ERejoinSessions(expected));
  }

  /// Whether the journal entry of [#openSessions] is still pending. TLA+: `OpensRejoined`.
  public static boolean opensSessions(Mds m) {
    return m.journal().exists(Entry.ERejoinSessions.class::isInstance);
  }

  /// Records the clients whose sessions the rejoin phase has opened, so that their caps can be
  /// imported. TLA+: `keep` in `SessionsOpened`.
  public static Step keep(Step t, TreeSet<Client> clients) {
    boolean again = t.rules().repairs(Repair.OpenSessionsAgain);
    return change(
        t, rejoin -> rejoin.withSessions(again ? rejoin.sessions().addAll(clients) : clients));
  }

  /// Whether all these clients have an open or stale session. TLA+: `Opened`.
  public static boolean isOpened(Mds m, TreeSet<Client> clients) {
    return clients.forAll(
        c -> m.sessionMap().sessions().get(c).exists(session -> session.state().isOpened()));
  }

  /// Discards the caps from rejoin messages that are still not imported when the rank becomes
  /// active. Ceph also sends their clients an export message with cap id 0. The model omits that
  /// message, since the id matches no cap. TLA+: `ForgetRejoin`. Ceph:
  /// `MDCache::export_remaining_imported_caps`.
  public static Step forgetRejoin(Step t) {
    boolean answers = t.rules().repairs(Repair.OpenRejoinSessions) && opensSessions(t.mds());
    return change(
        t, rejoin -> answers ? Rejoin.NONE.withCapImports(rejoin.capImports()) : Rejoin.NONE);
  }

  /// Imports the caps that have arrived in rejoin messages (`came`). Only the caps of the clients
  /// in `met`, which have a session here, are imported. TLA+: `ImportRejoinedCaps`. Ceph:
  /// `MDCache::process_imported_caps`, `rejoin_import_cap`.
  public static Step importRejoinedCaps(Step t, Rejoin came, TreeSet<Client> met) {
    return t.foldDown(
        TreeSet.ofAll(came.capImports().keySet()),
        (x, d) -> {
          var caps = came.capImports().get(d).get();
          return fold(
              x,
              caps.keySet().filter(met::contains),
              (y, c) ->
                  caps.get(c).get().foldLeft(y, (z, from) -> importCap(z, d, c, from._1, from._2)));
        });
  }

  /// Imports one cap from a rejoin message, or reuses the client's existing cap, and sends the
  /// client an import message. TLA+: `ImportCap`. Ceph: `MDCache::do_cap_import`.
  private static Step importCap(Step t, Dir d, Client c, Rank from, int capId) {
    var peer =
        new Peer(capId, /* seq= */ 0, /* mseq= */ 0, from, t.mds().map().incarnationOf(from));
    boolean ownId = t.rules().repairs(Repair.IssueOwnCapId);
    var made = reclaim(t, d, c, ownId ? t.mds().sessionMap().lastCapId() + 1 : capId);
    var cap = capOf(made, d, c).migrated();
    return tellCounted(
        store(made, d, c, cap), c, new Call.CapImport(d, cap.capId(), cap.seq(), cap.mseq(), peer));
  }

  /// Returns the caps imported from the rejoin message of rank `from`, in the form in which the
  /// acknowledgement reports them. TLA+: `RejoinedCaps`.
  public static TreeMap<Dir, TreeMap<Client, Imported>> rejoinedCaps(
      Mds m, Rejoin came, Rank from, TreeSet<Client> met) {
    return came.from(from)
        .map((d, clients) ->
            Tuple.of(
                d,
                clients.foldLeft(
                    TreeMap.<Client, Imported>empty(),
                    (all, c) -> all.put(c, imported(m, d, c, met)))));
  }

  private static Imported imported(Mds m, Dir d, Client c, TreeSet<Client> met) {
    return met.contains(c)
        ? m.sessionMap().capsOn(d).get(c).get().taken(m.incarnation())
        : Imported.none(m.incarnation());
  }

  /// Notifies clients that their caps have moved to rank `to`, which has acknowledged importing
  /// them. Asserts that these are the caps that this rank sent in its rejoin message. TLA+:
  /// `ExportRejoinedCaps`. Ceph: `MDCache::handle_cache_rejoin_ack`.
  public static Step exportRejoinedCaps(
      Step t, Rank to, TreeMap<Dir, TreeMap<Client, Imported>> imported) {
    var reconnected = t.mds().sessionMap().reconnected();
    boolean sent =
        imported.forAll(
            on -> reconnected.get(on._1).exists(caps -> caps.keySet().equals(on._2.keySet())));
    return t.check(sent, Assertion.HandleCacheRejoinAckCaps)
        .then(x ->
            x.foldDown(
                TreeSet.ofAll(imported.keySet()),
                (y, d) -> export(y, to, d, reconnected.get(d).get(), imported.get(d).get())));
  }

  private static Step export(
      Step t, Rank to, Dir d, TreeMap<Client, Integer> caps, TreeMap<Client, Imported> imported) {
    return forget(
        fold(
            t,
            imported.keySet(),
            (x, c) -> export(x, to, d, c, caps.get(c).get(), imported.get(c).get())),
        d);
  }

  private static Step export(Step t, Rank to, Dir d, Client c, int capId, Imported given) {
    var peer = given.peer(given.capId() == 0 ? Rank.NONE : to);
    return Flushing.tellCapMoved(t, c, new Call.CapExport(d, capId, /* mseq= */ 0, peer));
  }
}
