package tern.ceph.play;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tern.ceph.play.BrokenAssumption.Kind;
import tern.kernel.Event;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Cluster.Outcome;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Model;

/// Generates the steps of an unreliable network, which reorders, loses or duplicates messages
/// between ranks. The kernel assumes a reliable network, so this class first edits the channel and
/// then applies an ordinary event.
///
/// @param broken the rules that are switched off
record FaultyNetwork(Set<Assumption> broken) {
  /// Returns the steps that are possible only because a network rule is switched off.
  List<PlayStep> moves(Model model, Cluster cluster) {
    var moves = new ArrayList<PlayStep>();
    for (var from : cluster.net().keysIterator()) {
      var outgoing = cluster.net().get(from).get();
      outgoing.forEach(
          (to, messages) -> moves.addAll(faults(model, cluster, new Channel(from, to, messages))));
    }
    return moves;
  }

  /// The messages in flight from one rank to another, in delivery order.
  private record Channel(Rank from, Rank to, Vector<Message> messages) {

    /// Returns `cluster` with this channel's messages replaced by `others`.
    Cluster with(Cluster cluster, Vector<Message> others) {
      var row = cluster.net().get(from).get().put(to, others);
      return cluster.withNet(cluster.net().put(from, row));
    }
  }

  private List<PlayStep> faults(Model model, Cluster cluster, Channel channel) {
    var moves = new ArrayList<PlayStep>();
    var messages = channel.messages();
    for (int i = 1; i < messages.size() && broken.contains(Assumption.ORDER); i++) {
      var first = messages.get(i);
      var from = channel.with(cluster, messages.removeAt(i).prepend(first));
      moves.addAll(
          deliveries(model, channel, first, new BrokenAssumption(Kind.OVERTAKES, i + 1), from));
    }
    if (messages.isEmpty()) {
      return moves;
    }
    var head = messages.head();
    if (broken.contains(Assumption.LOSS)) {
      var event = Enabled.deliveries(channel.to(), channel.from(), head).head();
      var next = channel.with(cluster, messages.tail());
      moves.add(new PlayStep(event, BrokenAssumption.of(Kind.LOST), cluster, next));
    }
    if (broken.contains(Assumption.DUPLICATION)) {
      var from = channel.with(cluster, messages.prepend(head));
      moves.addAll(deliveries(model, channel, head, BrokenAssumption.of(Kind.AGAIN), from));
    }
    return moves;
  }

  /// Returns the steps that receive `head`, which the state `from` has at the head of `channel`.
  private static List<PlayStep> deliveries(
      Model model, Channel channel, Message head, BrokenAssumption brokenAssumption, Cluster from) {
    var moves = new ArrayList<PlayStep>();
    for (Event event : Enabled.deliveries(channel.to(), channel.from(), head)) {
      if (from.apply(model, event) instanceof Outcome.Happened(var next)) {
        moves.add(new PlayStep(event, brokenAssumption, from, next));
      }
    }
    return moves;
  }
}
