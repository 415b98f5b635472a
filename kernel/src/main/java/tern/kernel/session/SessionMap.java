package tern.kernel.session;

import static lombok.AccessLevel.PACKAGE;
import static lombok.AccessLevel.PRIVATE;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.function.UnaryOperator;
import lombok.With;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.journal.Entry;

/// What a rank knows of its clients.
///
/// TLA+: `mds[r].sessionMap`. Ceph: `SessionMap`, `CInode::client_caps`.
///
/// @param sessions the clients' sessions
/// @param caps the caps that it has issued on the file in a dirfrag
/// @param lastCapId the number of the last cap that it has made
/// @param importingCaps how many imports pin the file in a dirfrag
/// @param durable whose sessions the durable journal has, and whether nothing but an import has
///   opened them
/// @param reconnectGather whose word is missing after a failure
/// @param reconnected the numbers of the caps that they have said to have
/// @param rejoin the caps that came with other ranks' rejoins, and whose sessions open for them
/// @param evicted the clients that were there and were evicted
/// @param blacklist the clients that it knows to be blacklisted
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

  /// Without a blacklisted client.
  public SessionMap(
      TreeMap<Client, Session> sessions,
      TreeMap<Dir, TreeMap<Client, Cap>> caps,
      int lastCapId,
      TreeMap<Dir, Integer> importingCaps,
      TreeMap<Client, Boolean> durable,
      TreeSet<Client> reconnectGather,
      TreeMap<Dir, TreeMap<Client, Integer>> reconnected,
      Rejoin rejoin,
      TreeSet<Client> evicted) {
    this(
        sessions,
        caps,
        lastCapId,
        importingCaps,
        durable,
        reconnectGather,
        reconnected,
        rejoin,
        evicted,
        TreeSet.empty());
  }

  /// Without a failure.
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
        TreeSet.empty());
  }

  /// There are no clients. TLA+: `NoSessions`.
  public static final SessionMap NONE =
      new SessionMap(TreeMap.empty(), TreeMap.empty(), 0, TreeMap.empty());

  /// Whether there is a session. TLA+: `HasSession`.
  boolean has(Client c) {
    return sessions.containsKey(c);
  }

  /// A session that there is. TLA+: `Sessions(m)[c]`.
  Session session(Client c) {
    return sessions.get(c).get();
  }

  /// A session, or a new one. TLA+: `Known`.
  Session known(Client c) {
    return sessions.getOrElse(c, Session.NEW);
  }

  /// Whether a session is open, or was or will be, and no import marks it. TLA+: `IsKillable`.
  public boolean isKillable(Client c) {
    return known(c).state().opens() && known(c).importing() == 0;
  }

  /// The caps on the file in a dirfrag. TLA+: `CapsOn`.
  public TreeMap<Client, Cap> capsOn(Dir d) {
    return caps.getOrElse(d, TreeMap.empty());
  }

  /// The clients with caps on something in some dirfrags. TLA+: `ClientsIn`.
  TreeSet<Client> clientsIn(TreeSet<Dir> dirs) {
    return dirs.foldLeft(TreeSet.empty(), (all, d) -> all.addAll(capsOn(d).keySet()));
  }

  /// The numbers of the caps that clients have.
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

  /// Whether the file in a dirfrag is held. TLA+: `Unused`.
  public boolean keeps(Dir d) {
    return caps.containsKey(d) || importingCaps.containsKey(d);
  }

  /// Whether a client has yet to answer a flush that is about a dirfrag. TLA+: `IsAwaited`.
  public boolean owesFlush(Dir d) {
    return sessions.values().exists(s -> s.flushes().exists(f -> f.dir().equals(d)));
  }

  /// The same with a session entered. TLA+: `WithSession`.
  SessionMap put(Client c, Session session) {
    return withSessions(sessions.put(c, session));
  }

  /// The same with a session changed.
  SessionMap change(Client c, UnaryOperator<Session> change) {
    return put(c, change.apply(session(c)));
  }

  /// The same without a session.
  SessionMap remove(Client c) {
    return withSessions(sessions.remove(c));
  }

  /// The same with other caps on the file in a dirfrag. TLA+: `WithCaps`.
  SessionMap withCaps(Dir d, TreeMap<Client, Cap> next) {
    return withCaps(next.isEmpty() ? caps.remove(d) : caps.put(d, next));
  }

  /// The same with a cap that came with a tree.
  SessionMap withNewCap(Dir d, Client c) {
    int id = lastCapId + 1;
    return withCaps(d, capsOn(d).put(c, Cap.importing(id))).withLastCapId(id);
  }

  /// The same with a session that a client has at the start.
  public SessionMap withFirstSession(Client c) {
    return put(c, Session.first()).withDurable(durable.put(c, false));
  }

  /// The same with a cap that a client has at the start.
  public SessionMap withFirstCap(Dir d, Client c) {
    return withFirstSession(c).withReclaimed(d, c, new Cap(lastCapId + 1, 1, 0, false), true);
  }

  /// The same with one import more that pins the file in a dirfrag. TLA+: `PinImportingCaps`.
  SessionMap pin(Dir d) {
    int pins = importingCaps.getOrElse(d, 0);
    return withImportingCaps(importingCaps.put(d, pins + 1));
  }

  /// The same with one import less. TLA+: `UnpinImportingCaps`.
  SessionMap unpin(Dir d) {
    int pins = importingCaps.get(d).get();
    return withImportingCaps(pins == 1 ? importingCaps.remove(d) : importingCaps.put(d, pins - 1));
  }

  /// The same with a cap that is made anew, or goes on. TLA+: `Reclaim`.
  SessionMap withReclaimed(Dir d, Client c, Cap cap, boolean anew) {
    var next = withCaps(d, capsOn(d).put(c, cap));
    return anew ? next.withLastCapId(lastCapId + 1) : next;
  }

  /// What is left when the instance ends. TLA+: `Halted`.
  public SessionMap halted() {
    return NONE.withDurable(durable);
  }

  /// What a new instance makes of that: sessions of which the clients may know nothing. TLA+:
  /// `ReplayedSessions`.
  public SessionMap replayed() {
    return durable.keySet().foldLeft(halted(), (map, c) -> map.put(c, Session.replayed()));
  }

  /// The same once an entry is durable, too. TLA+: `ReplaySessions`. Ceph: `ESession::replay`,
  /// `ESessions::replay`, `EImportStart::replay`.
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

  /// The same with a client that is back, and the caps that it has said to have.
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

  /// The same without what was said of caps on the file in a dirfrag.
  SessionMap withoutReconnected(Dir d) {
    return withReconnected(reconnected.remove(d));
  }

  /// The same without the caps that came with the rejoin of a rank.
  public SessionMap withoutRejoined(Rank who) {
    return withRejoin(rejoin.without(who));
  }
}
