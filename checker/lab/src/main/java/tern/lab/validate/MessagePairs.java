package tern.lab.validate;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import tern.kernel.Rank;
import tern.support.UserError;

/// Links the two records of each message: the sender's and the receiver's.
final class MessagePairs {
  /// A text on a channel, which several messages may share.
  private record Key(String from, String to, String text) {
    static Key of(LoggedMessage message) {
      return new Key(message.from, message.to, message.text);
    }
  }

  private MessagePairs() {}

  /// Pairs the k-th arrival of a text on a channel with the k-th send of that text, and sets the
  /// peer of each send. Throws a [UserError] if the log of a sender is missing.
  static void link(List<Incarnation> incarnations) {
    var ranks = new HashMap<String, Rank>();
    incarnations.forEach(it -> ranks.put(it.address, it.rank));
    var unpaired = new HashMap<Key, Deque<LoggedMessage>>();
    for (var sender : incarnations) {
      for (var send : sender.sends()) {
        send.peer = ranks.getOrDefault(send.to, Rank.NONE);
        unpaired.computeIfAbsent(Key.of(send), _ -> new ArrayDeque<>()).add(send);
      }
    }
    for (var arrival : incarnations.stream().flatMap(it -> it.arrivals.stream()).toList()) {
      if (!ranks.containsKey(arrival.from)) {
        throw new UserError(
            "%s: the log of this message's sender, rank %s, is missing or incomplete; %s"
                .formatted(arrival.at.place(), arrival.peer, Recording.REQUIREMENTS));
      }
      var send = unpaired.getOrDefault(Key.of(arrival), new ArrayDeque<>()).poll();
      if (send != null && arrival.peer.equals(ranks.get(arrival.from))) {
        arrival.otherEnd = send;
        send.otherEnd = arrival;
      }
    }
  }
}
