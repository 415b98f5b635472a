package tern.kernel.cluster;

import io.vavr.collection.Seq;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import tern.kernel.Effect;
import tern.kernel.Message;
import tern.kernel.Rank;

/// The channels between ranks: one FIFO queue of messages in flight for each sender and receiver.
///
/// TLA+: `net`; module `Network`. Ceph: `Messenger`.
public final class Network {
  private Network() {}

  /// Returns a network with no message in flight.
  public static TreeMap<Rank, TreeMap<Rank, Vector<Message>>> idle(TreeSet<Rank> ranks) {
    TreeMap<Rank, Vector<Message>> empty =
        ranks.foldLeft(TreeMap.empty(), (row, q) -> row.put(q, Vector.empty()));
    return ranks.foldLeft(TreeMap.empty(), (net, p) -> net.put(p, empty));
  }

  /// Returns the messages in flight from rank `p` to rank `r`. TLA+: `net[p][r]`.
  public static Vector<Message> channel(
      TreeMap<Rank, TreeMap<Rank, Vector<Message>>> net, Rank p, Rank r) {
    return net.get(p).get().get(r).get();
  }

  /// Returns the network without the first message from `p` to `r`. TLA+: `[net EXCEPT ![p][r] =
  /// Tail(@)]`.
  public static TreeMap<Rank, TreeMap<Rank, Vector<Message>>> take(
      TreeMap<Rank, TreeMap<Rank, Vector<Message>>> net, Rank p, Rank r) {
    return put(net, p, r, channel(net, p, r).tail());
  }

  /// Returns the network after the effects of a step of rank `from`. TLA+: `Post`.
  public static TreeMap<Rank, TreeMap<Rank, Vector<Message>>> post(
      TreeMap<Rank, TreeMap<Rank, Vector<Message>>> net, Rank from, Seq<Effect> effects) {
    return effects.foldLeft(
        net,
        (posted, effect) ->
            switch (effect) {
              case Effect.Send(var to, var message) ->
                  put(posted, from, to, channel(posted, from, to).append(message));
              case Effect.Ask _, Effect.Say _ -> posted;
              case Effect.LoseMail _ -> lose(posted, from);
            });
  }

  /// Returns the network without any message to rank `r`. TLA+: `[net EXCEPT ![p][r] = <<>>]` for
  /// all p.
  private static TreeMap<Rank, TreeMap<Rank, Vector<Message>>> lose(
      TreeMap<Rank, TreeMap<Rank, Vector<Message>>> net, Rank r) {
    return net.mapValues(row -> row.put(r, Vector.empty()));
  }

  private static TreeMap<Rank, TreeMap<Rank, Vector<Message>>> put(
      TreeMap<Rank, TreeMap<Rank, Vector<Message>>> net, Rank p, Rank r, Vector<Message> channel) {
    return net.put(p, net.get(p).get().put(r, channel));
  }
}
