package tern.kernel.session;

import static lombok.AccessLevel.PACKAGE;
import static lombok.AccessLevel.PRIVATE;

import io.vavr.collection.Set;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.function.UnaryOperator;
import lombok.With;
import tern.kernel.Dir;
import tern.kernel.Internal;
import tern.kernel.Rank;
import tern.kernel.journal.Entry;

/// A rank's client sessions and caps.
///
/// TLA+: `mds[r].sessionMap`. Ceph: `SessionMap`, `CInode::client_caps`.
///
/// @param sessions the clients' sessions
/// @param caps the caps that the rank has issued on the file in each dirfrag
/// @param lastCapId the id of the latest cap that the rank has created
/// @param importingCaps the number of imports that pin the file in each dirfrag
/// @param durable the clients with a session in the durable journal, and whether only an import has
///   opened it
/// @param reconnectGather the clients that have yet to reconnect after a failure
/// @param reconnected the ids of the caps that reconnecting clients have reported
/// @param rejoin the caps from other ranks' rejoin messages, and the sessions that they need
/// @param evicted the live clients that the rank has evicted needlessly
/// @param blacklist the clients that the rank knows to be blacklisted
@With(PRIVATE)
public record SessionMap(
    TreeMap<Client, Session> sessions,
    TreeMap<Dir, TreeMap<Client, Cap>> caps,
    int lastCapId,
    TreeMap<Dir, Integer> importingCaps,
    TreeMap<Client, Boolean> durable,
    @With(PACKAGE) TreeSet<Client> reconnectGather,
    TreeMap<Dir, TreeMap<Client, Integer>> reconnected,
    @With(PACKAGE) Rejoin rejoin,
    @With TreeSet<Client> evicted,
    @With TreeSet<Client> blacklist) {

  /// Creates a session map without durable sessions or any state of recovery.
  public SessionMap(
      TreeMap<Client, Session> sessions,
      TreeMap<Dir, TreeMap<Client, Cap>> caps,
      int lastCapId,
      TreeMap<Dir, Integer> importingCaps) {
    this(
        sessions,
        caps,
        lastCapId,
        importingCaps,
        TreeMap.empty(),
        TreeSet.empty(),
        TreeMap.empty(),
        Rejoin.NONE,
        TreeSet.empty(),
        /* blacklist= */ TreeSet.empty());
  }

  /// The session map without clients. TLA+: `NoSessions`.
  public static final SessionMap NONE =
      new SessionMap(TreeMap.empty(), TreeMap.empty(), /* lastCapId= */ 0, TreeMap.empty());

  /// Whether the client has a session. TLA+: `HasSession`.
  boolean has(Client c) {
    return sessions.containsKey(c);
  }

  /// Returns a client's session, which must exist. TLA+: `Sessions(m)[c]`.
  Session session(Client c) {
    return sessions.get(c).get();
  }

  /// Returns a client's session, or [Session#NEW] if it has none. TLA+: `Known`.
  Session known(Client c) {
    return sessions.getOrElse(c, Session.NEW);
  }

  /// Whether a client's session may be killed: it is opening, open or stale, and no import in
  /// progress keeps it open. TLA+: `IsKillable`.
  public boolean isKillable(Client c) {
    return known(c).state().opens() && known(c).importing() == 0;
  }

  /// Returns the caps on the file in a dirfrag. TLA+: `CapsOn`.
  public TreeMap<Client, Cap> capsOn(Dir d) {
    return caps.getOrElse(d, TreeMap.empty());
  }

  /// Returns the clients with a cap in any of the given dirfrags. TLA+: `ClientsIn`.
  TreeSet<Client> clientsIn(TreeSet<Dir> dirs) {
    return dirs.foldLeft(TreeSet.empty(), (all, d) -> all.addAll(capsOn(d).keySet()));
  }

  /// Returns the ids of all issued caps, by client and dirfrag.
  public TreeMap<Client, TreeMap<Dir, Integer>> issued() {
    return caps.foldLeft(
        TreeMap.empty(),
        (all, on) ->
            on._2.foldLeft(
                all,
                (x, cap) ->
                    x.put(
                        cap._1, x.getOrElse(cap._1, TreeMap.empty()).put(on._1, cap._2.capId()))));
  }

  /// Whether dirfrag `d` must stay cached because caps on its file are issued or are being
  /// imported. TLA+: `Unused`.
  public boolean keeps(Dir d) {
    return caps.containsKey(d) || importingCaps.containsKey(d);
  }

  /// Whether a client has yet to acknowledge a flush for the export of `d`. TLA+: `IsAwaited`.
  public boolean owesFlush(Dir d) {
    return sessions.values().exists(s -> s.flushes().exists(f -> f.dir().equals(d)));
  }

  /// Returns the clients that have yet to confirm a notice that a cap has moved (repair
  /// `FlushCapNotices`). TLA+: `UnconfirmedClients`.
  @Internal
  public Set<Client> unconfirmed() {
    return sessions.filterValues(s -> s.flushes().exists(Session.Waiting::isOfNotice)).keySet();
  }

  /// Returns a copy with a session added or replaced. TLA+: `WithSession`.
  SessionMap put(Client c, Session session) {
    return withSessions(sessions.put(c, session));
  }

  /// Returns a copy with an existing session changed.
  SessionMap change(Client c, UnaryOperator<Session> change) {
    return put(c, change.apply(session(c)));
  }

  /// Returns a copy without a client's session.
  SessionMap remove(Client c) {
    return withSessions(sessions.remove(c));
  }

  /// Returns a copy in which `next` replaces the caps on the file in `d`. TLA+: `WithCaps`.
  SessionMap withCaps(Dir d, TreeMap<Client, Cap> next) {
    return withCaps(next.isEmpty() ? caps.remove(d) : caps.put(d, next));
  }

  /// Returns a copy with a new cap that has arrived with an import.
  SessionMap withNewCap(Dir d, Client c) {
    int id = lastCapId + 1;
    return withCaps(d, capsOn(d).put(c, Cap.importing(id))).withLastCapId(id);
  }

  /// Returns a copy with an open, durable session, for the initial state.
  public SessionMap withFirstSession(Client c) {
    return put(c, Session.first()).withDurable(durable.put(c, false));
  }

  /// Returns a copy in which client `c` has an open session and a cap on the file in `d`. It is
  /// used to build the initial state.
  public SessionMap withFirstCap(Dir d, Client c) {
    return withFirstSession(c)
        .withReclaimed(
            d,
            c,
            new Cap(lastCapId + 1, /* seq= */ 1, /* mseq= */ 0, /* importing= */ false),
            true);
  }

  /// Returns a copy that counts one more pin on the file in `d`. An import pins each file whose
  /// caps it is importing. TLA+: `PinImportingCaps`.
  SessionMap pin(Dir d) {
    int pins = importingCaps.getOrElse(d, 0);
    return withImportingCaps(importingCaps.put(d, pins + 1));
  }

  /// Returns a copy that counts one pin fewer on the file in `d`. An import pins each file whose
  /// caps it is importing. TLA+: `UnpinImportingCaps`.
  SessionMap unpin(Dir d) {
    int pins = importingCaps.get(d).get();
    return withImportingCaps(pins == 1 ? importingCaps.remove(d) : importingCaps.put(d, pins - 1));
  }

  /// Returns a copy in which client `c` holds `cap` on the file in `d`. If `anew` is true, the cap
  /// counts as newly created, and `lastCapId` is incremented. TLA+: `Reclaim`.
  SessionMap withReclaimed(Dir d, Client c, Cap cap, boolean anew) {
    var next = withCaps(d, capsOn(d).put(c, cap));
    return anew ? next.withLastCapId(lastCapId + 1) : next;
  }

  /// Returns the part that survives a crash: the durable sessions. TLA+: `Halted`.
  public SessionMap halted() {
    return NONE.withDurable(durable);
  }

  /// Returns the session map as journal replay restores it. It may include sessions that their
  /// clients do not know about. TLA+: `ReplayedSessions`.
  public SessionMap replayed() {
    return durable.keySet().foldLeft(halted(), (map, c) -> map.put(c, Session.replayed()));
  }

  /// Returns a copy whose durable sessions reflect `entry`, a journal entry that has become
  /// durable. TLA+: `ReplaySessions`. Ceph: `ESession::replay`, `ESessions::replay`,
  /// `EImportStart::replay`.
  public SessionMap replay(Entry entry) {
    return switch (entry) {
      case Entry.EImportStart start -> withDurable(forced(start.sessions()));
      case Entry.ESessions opened -> withDurable(forced(opened.sessions()));
      case Entry.ERejoinSessions opened -> withDurable(forced(opened.sessions()));
      case Entry.ESession session ->
          withDurable(
              session.open()
                  ? durable.put(session.client(), false)
                  : durable.remove(session.client()));
      case Entry.ExportGo _, Entry.EExport _, Entry.EImportFinish _, Entry.ESubtreeMap _ -> this;
    };
  }

  private TreeMap<Client, Boolean> forced(TreeMap<Client, Integer> opened) {
    return opened.foldLeft(
        durable,
        (all, session) -> all.containsKey(session._1) ? all : all.put(session._1, session._2 > 0));
  }

  /// Returns a copy that records a reconnecting client and the caps that it has reported.
  SessionMap withReconnected(Client c, TreeMap<Dir, Integer> said) {
    var noted =
        said.foldLeft(
            reconnected,
            (all, cap) -> all.put(cap._1, all.getOrElse(cap._1, TreeMap.empty()).put(c, cap._2)));
    int last = said.values().max().map(id -> Math.max(id, lastCapId)).getOrElse(lastCapId);
    return withLastCapId(last)
        .withReconnected(noted)
        .withRejoin(rejoin.withClients(rejoin.clients().add(c)));
  }

  /// Returns a copy without the caps that reconnecting clients have reported on the file in `d`.
  SessionMap withoutReconnected(Dir d) {
    return withReconnected(reconnected.remove(d));
  }

  /// Returns a copy without the caps from one rank's rejoin message.
  public SessionMap withoutRejoined(Rank who) {
    return withRejoin(rejoin.without(who));
  }
}
