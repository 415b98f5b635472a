package tern.kernel.cluster;

import io.vavr.Tuple;
import io.vavr.collection.Seq;
import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import org.jspecify.annotations.Nullable;
import tern.kernel.Effect;
import tern.kernel.Rank;
import tern.kernel.client.Reaction.Say;
import tern.kernel.session.Call;
import tern.kernel.session.Client;

/// The connections between clients and ranks.
///
/// TLA+: `calls`. Ceph: `Messenger`.
public final class Calls {
  private Calls() {}

  /// The connection between one client and one rank: a FIFO channel in each direction. TLA+:
  /// `calls[c][r]`.
  ///
  /// @param up the messages in flight from the client to the rank
  /// @param down the messages in flight from the rank to the client
  public record Line(Vector<Call> up, Vector<Call> down) {
    /// A connection with no message in flight.
    static final Line SILENT = new Line(Vector.empty(), Vector.empty());

    /// Whether no message is in flight in either direction.
    public boolean isSilent() {
      return up.isEmpty() && down.isEmpty();
    }

    /// Whether the rank has restarted, and its request that the client reconnect is still in
    /// flight.
    boolean hasPendingReconnect() {
      return down.exists(Call.Reconnect.class::isInstance);
    }

    /// Returns a copy with one more message from the rank to the client. If that message is a
    /// request to reconnect, the client's messages in flight are discarded, since they were
    /// addressed to the rank's previous incarnation.
    Line withRankMessage(Call call) {
      return new Line(call instanceof Call.Reconnect ? Vector.empty() : up, down.append(call));
    }

    /// Returns the first message in flight from the rank to the client, or null if there is none.
    public @Nullable Call heard() {
      return down.headOption().getOrNull();
    }
  }

  /// Returns an empty connection for each pair of a client and a rank. TLA+: `Silent`.
  static TreeMap<Client, TreeMap<Rank, Line>> silent(Shape shape) {
    var lines = emptyLines(shape.allRanks().toVector());
    return shape.clients().mapValues(_ -> lines);
  }

  private static TreeMap<Rank, Line> emptyLines(Seq<Rank> ranks) {
    return ranks.foldLeft(TreeMap.empty(), (lines, r) -> lines.put(r, Line.SILENT));
  }

  /// Returns the connection between a client and a rank.
  public static Line line(TreeMap<Client, TreeMap<Rank, Line>> calls, Client c, Rank r) {
    return calls.get(c).get().get(r).get();
  }

  private static TreeMap<Client, TreeMap<Rank, Line>> put(
      TreeMap<Client, TreeMap<Rank, Line>> calls, Client c, Rank r, Line line) {
    return calls.put(c, calls.get(c).get().put(r, line));
  }

  /// Returns the connections without the first message from client `c` to rank `r`.
  static TreeMap<Client, TreeMap<Rank, Line>> takeUp(
      TreeMap<Client, TreeMap<Rank, Line>> calls, Client c, Rank r) {
    var line = line(calls, c, r);
    return put(calls, c, r, new Line(line.up().tail(), line.down()));
  }

  /// Returns the connections in which the first message from client `c` to rank `r` is the last.
  static TreeMap<Client, TreeMap<Rank, Line>> delayUp(
      TreeMap<Client, TreeMap<Rank, Line>> calls, Client c, Rank r) {
    var line = line(calls, c, r);
    return put(calls, c, r, new Line(line.up().tail().append(line.up().head()), line.down()));
  }

  /// Returns the connections without the first message from rank `r` to client `c`. TLA+: `Take`.
  static TreeMap<Client, TreeMap<Rank, Line>> takeDown(
      TreeMap<Client, TreeMap<Rank, Line>> calls, Client c, Rank r) {
    var line = line(calls, c, r);
    return put(calls, c, r, new Line(line.up(), line.down().tail()));
  }

  /// Returns the connections with a client's messages appended. A message to a restarted rank is
  /// lost if the client has yet to receive that rank's request to reconnect. Until then, the client
  /// still sends to the rank's old incarnation. TLA+: `Speak`.
  static TreeMap<Client, TreeMap<Rank, Line>> say(
      TreeMap<Client, TreeMap<Rank, Line>> calls, Client c, Vector<Say> said) {
    return said.foldLeft(
        calls,
        (all, say) -> {
          var line = line(all, c, say.to());
          return line.hasPendingReconnect()
              ? all
              : put(all, c, say.to(), new Line(line.up().append(say.call()), line.down()));
        });
  }

  /// Returns the connections without any message to or from a client.
  static TreeMap<Client, TreeMap<Rank, Line>> disconnect(
      TreeMap<Client, TreeMap<Rank, Line>> calls, Client c) {
    return calls.put(c, emptyLines(calls.get(c).get().keySet().toVector()));
  }

  /// Returns the connections without any message between a client and one rank.
  static TreeMap<Client, TreeMap<Rank, Line>> disconnect(
      TreeMap<Client, TreeMap<Rank, Line>> calls, Client c, Rank r) {
    return put(calls, c, r, Line.SILENT);
  }

  /// Returns the connections after the effects of a step of rank `r`. TLA+: `Say`, `LoseCalls`.
  static TreeMap<Client, TreeMap<Rank, Line>> post(
      TreeMap<Client, TreeMap<Rank, Line>> calls, Rank r, Seq<Effect> effects) {
    return effects.foldLeft(
        calls,
        (all, effect) ->
            switch (effect) {
              case Effect.Say(var to, var call) ->
                  put(all, to, r, line(all, to, r).withRankMessage(call));
              case Effect.LoseMail _ ->
                  all.map((c, lines) ->
                      Tuple.of(c, lines.put(r, withoutClientMessages(lines.get(r).get()))));
              case Effect.Send _, Effect.Ask _ -> all;
            });
  }

  private static Line withoutClientMessages(Line line) {
    return new Line(Vector.empty(), line.down());
  }
}
