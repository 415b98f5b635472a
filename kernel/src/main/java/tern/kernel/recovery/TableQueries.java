package tern.kernel.recovery;

import java.util.function.UnaryOperator;
import tern.kernel.Effect;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Step;

/// The two waits of a recovery for the snapshot table, which rank 0 serves: a survivor waits before
/// it sends its resolve messages, and a recovering rank before it leaves `RECONNECT`. The query and
/// its reply follow all earlier messages on their channels, and so rule out some orders. Rank 0
/// answers itself at once. A survivor that sees two recoveries begin before the reply sends its
/// resolves once, whereas Ceph sends them twice.
///
/// TLA+: module `SnapTable`. Ceph: `SnapClient`, `SnapServer`.
public final class TableQueries {
  private TableQueries() {}

  private static SnapTable table(Step t) {
    return t.mds().recovery().snapTable();
  }

  private static Step with(Step t, UnaryOperator<SnapTable> change) {
    return t.with(m -> m.withRecovery(m.recovery().withSnapTable(change.apply(table(t)))));
  }

  /// Sends a query if rank 0 has reached `RESOLVE`, from which on it serves the table. TLA+:
  /// `QueryTable`. Ceph: `SnapClient::refresh`.
  private static Step query(Step t) {
    var map = t.mds().map();
    return map.isUp(Rank.ROOT) && map.stateOf(Rank.ROOT).isAtLeast(State.RESOLVE)
        ? with(t, it -> it.withQueries(it.queries() + 1))
            .send(Rank.ROOT, new Message.MMDSTableQuery())
        : t;
  }

  /// Begins to wait for the table. TLA+: `SyncTable`. Ceph: `SnapClient::sync`.
  public static Step sync(Step t) {
    return t.mds().rank().equals(Rank.ROOT) ? t : query(with(t, it -> it.withAwaited(true)));
  }

  /// Gives up the queries to rank 0 if that is the failed rank `who`. TLA+: `LoseTableQueries`.
  /// Ceph: `MDSTableClient::handle_mds_failure`.
  public static Step loseTableQueries(Step t, Rank who) {
    return who.equals(Rank.ROOT) ? with(t, it -> it.withQueries(0)) : t;
  }

  /// Sends the query that was lost or held back while rank 0 was down or replaying. TLA+:
  /// `ResendTableQuery`. Ceph: `SnapClient::resend_queries`.
  static Step resendTableQuery(Step t) {
    return table(t).awaited() && table(t).queries() == 0 ? query(t) : t;
  }

  /// Sends the resolve messages. A survivor first waits for the table. Any rank that has finished
  /// its own resolve counts as a survivor. TLA+: `SendResolves`. Ceph: `MDCache::send_resolves`.
  static Step sendResolves(Step t) {
    var m = t.mds();
    return m.rank().equals(Rank.ROOT) || (m.state() == State.RESOLVE && !m.recovery().resolveDone())
        ? Resolves.sendSubtreeResolves(t)
        : sync(with(t, it -> it.withResolves(true)));
  }

  /// Asks the monitor for the state `REJOIN` if a rank in `RECONNECT` waits neither for a client
  /// nor for the table. TLA+: `MaybeReconnectDone`. Ceph: `Server::reconnect_gather_finish`.
  public static Step maybeReconnectDone(Step t) {
    var m = t.mds();
    return m.state() == State.RECONNECT
            && m.sessionMap().reconnectGather().isEmpty()
            && !table(t).awaited()
        ? t.owe(new Effect.Ask(State.REJOIN))
        : t;
  }

  /// Sends the table to the rank that has asked. TLA+: `HandleTableQuery`. Ceph:
  /// `SnapServer::handle_query`.
  public static Step handleTableQuery(Step t, Rank from, Message.MMDSTableQuery message) {
    return t.reply(from, message.sender(), new Message.MMDSTableQueryReply());
  }

  /// Takes the table. The reply to the last query ends the wait: the rank sends the resolve
  /// messages that it has held back, and may leave `RECONNECT`. TLA+: `HandleTableQueryReply`.
  /// Ceph: `SnapClient::handle_query_result`.
  public static Step handleTableQueryReply(Step t, Rank from, Message.MMDSTableQueryReply message) {
    if (table(t).queries() > 1) {
      return with(t, it -> it.withQueries(it.queries() - 1));
    }
    var synced = with(t, _ -> SnapTable.SYNCED);
    return maybeReconnectDone(table(t).resolves() ? Resolves.sendSubtreeResolves(synced) : synced);
  }
}
