package tern.ceph.trace.describe;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Path;
import tern.kernel.Event;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cluster.Cluster;

/// Follows the channels through a trace, and records which step sent, received or lost each
/// message. The maps that the monitor publishes count as messages; a rank may skip some of them.
public final class DeliveryLog {
  /// The effect of one step on the channels.
  ///
  /// @param event the event of the step, or null if the trace does not give it
  /// @param taken the message that the step received, or null
  /// @param lost the other messages that left a channel: skipped maps, and messages lost in a crash
  public record Delivery(
      int step,
      @Nullable Event event,
      @Nullable InFlight taken,
      List<InFlight> lost,
      List<InFlight> sent) {}

  private record Channel(Participant from, Participant to) {}

  private static final Comparator<Channel> ORDER =
      Comparator.comparing(Channel::from).thenComparing(Channel::to);

  private final Map<Channel, List<InFlight>> channels = new TreeMap<>(ORDER);
  private final List<Delivery> deliveries = new ArrayList<>();
  private Cluster state;

  /// Creates the log of a trace that begins in `initial`.
  public DeliveryLog(Cluster initial) {
    state = initial;
    contents(initial, _ -> true).forEach((channel, messages) -> append(channel, messages, 0));
  }

  /// Returns the log of a whole trace.
  public static DeliveryLog of(Path<Cluster, Event> path) {
    var log = new DeliveryLog(path.initial());
    path.steps().forEach(step -> log.follow(log.deliveries.size() + 1, step.event(), step.next()));
    return log;
  }

  /// Records which messages a step has sent, received and lost; `next` is the state after the step.
  /// If `event` is null, the received message is guessed: it comes from the first channel that has
  /// shrunk, unless a crash explains why that channel shrank.
  public Delivery follow(int step, @Nullable Event event, Cluster next) {
    InFlight taken = null;
    var lost = new ArrayList<InFlight>();
    var sent = new ArrayList<InFlight>();
    for (var contents : contents(next, sender -> mayHaveChanged(sender, next)).entrySet()) {
      var channel = contents.getKey();
      var removed = removeDeparted(queue(channel), contents.getValue());
      int receivable = taken == null ? maxReceived(channel, event, next) : 0;
      int received = Math.min(removed.size(), receivable);
      if (received > 0) {
        taken = removed.get(received - 1); // the earlier ones are skipped maps
      }
      lost.addAll(removed);
      sent.addAll(append(channel, contents.getValue(), step));
    }
    lost.remove(taken);
    state = next;
    deliveries.add(new Delivery(step, event, taken, lost, sent));
    return deliveries.getLast();
  }

  /// Removes from the head of `known` the messages that have left the channel, and returns them.
  /// `messages` is the channel's whole contents after the step.
  private static List<InFlight> removeDeparted(List<InFlight> known, Vector<?> messages) {
    var removed = new ArrayList<InFlight>();
    while (!isPrefix(known, messages)) {
      removed.add(known.removeFirst());
    }
    return removed;
  }

  /// Returns the largest number of messages that a step can have delivered from `channel`. If the
  /// step removed more messages than this from the channel, the rest were lost.
  private int maxReceived(Channel channel, @Nullable Event event, Cluster next) {
    if (event == null) {
      boolean crash =
          halts(channel.to(), next) || (channel.from().isClient() && halts(channel.from(), next));
      return crash ? 0 : Integer.MAX_VALUE;
    }
    int count = event instanceof Event.Seeing map ? map.k() : 1;
    return channel.to().equals(Participant.at(event))
            && channel.from().equals(Participant.sender(event))
        ? count
        : 0;
  }

  private boolean halts(Participant participant, Cluster next) {
    return participant.isHalted(next) && !participant.isHalted(state);
  }

  private static boolean isPrefix(List<InFlight> known, Vector<?> messages) {
    return known.stream()
        .map(InFlight::message)
        .toList()
        .equals(messages.take(known.size()).toJavaList());
  }

  /// Records the new messages at the end of a channel as sent in `step`, and returns them.
  /// `messages` is the channel's whole contents after the step.
  private List<InFlight> append(Channel channel, Vector<?> messages, int step) {
    var sent =
        messages
            .drop(queue(channel).size())
            .map(it -> new InFlight(channel.from(), channel.to(), it, step))
            .toJavaList();
    queue(channel).addAll(sent);
    return sent;
  }

  /// Whether the channels from a rank to other ranks are a new object in `next`. Skipping the other
  /// ranks keeps the cost of a step from being quadratic in the number of ranks.
  @SuppressWarnings("ReferenceEquality")
  private boolean mayHaveChanged(Rank sender, Cluster next) {
    return next.net().get(sender).get() != state.net().get(sender).getOrNull();
  }

  /// Returns the messages in flight in the state `next`, by channel. Of the channels between ranks,
  /// includes only those from `senders`.
  private Map<Channel, Vector<?>> contents(Cluster next, Predicate<Rank> senders) {
    var contents = new TreeMap<Channel, Vector<?>>(ORDER);
    for (var from : next.net().keysIterator().filter(senders)) {
      var outgoing = next.net().get(from).get();
      outgoing.forEach(
          (to, it) -> contents.put(new Channel(Participant.of(from), Participant.of(to)), it));
    }
    next.maps()
        .forEach((to, maps) ->
            contents.put(new Channel(Participant.monitor(), Participant.of(to)), maps));
    for (var client : next.calls().keysIterator()) {
      var connections = next.calls().get(client).get();
      connections.forEach((rank, connection) -> {
        contents.put(new Channel(Participant.of(client), Participant.of(rank)), connection.up());
        contents.put(new Channel(Participant.of(rank), Participant.of(client)), connection.down());
      });
    }
    return contents;
  }

  private List<InFlight> queue(Channel channel) {
    return channels.computeIfAbsent(channel, _ -> new ArrayList<>());
  }

  /// Returns the modifiable contents of a channel, for faults that reorder, repeat or lose
  /// messages.
  List<InFlight> queue(Participant from, Participant to) {
    return queue(new Channel(from, to));
  }

  /// Returns the messages in flight on one channel, oldest first.
  public List<InFlight> inFlight(Participant from, Participant to) {
    return List.copyOf(queue(from, to));
  }

  /// Returns all messages in flight, channel by channel, oldest first.
  public List<InFlight> inFlight() {
    return channels.values().stream().flatMap(List::stream).toList();
  }

  /// Describes how a message left the channel between two ranks, such as `MExportDirFinish t1 (/a,
  /// last) of step 11 was dropped in step 19`. Chooses the most recently removed message that
  /// matches `wanted`, and returns empty if there is none.
  public Optional<String> fate(Rank from, Rank to, Predicate<Message> wanted) {
    for (var delivery : deliveries.reversed()) {
      var removed = new ArrayList<>(delivery.lost().reversed());
      Optional.ofNullable(delivery.taken()).ifPresent(removed::add);
      for (var it : removed) {
        if (it.from().equals(Participant.of(from))
            && it.to().equals(Participant.of(to))
            && it.message() instanceof Message message
            && wanted.test(message)) {
          var received = delivery.event() instanceof Event.DropStale ? "dropped" : "taken";
          var how = delivery.lost().contains(it) ? "lost" : received;
          return Optional.of(
              "%s of step %s was %s in step %s"
                  .formatted(
                      MessageLabel.of(message).briefTitle(), it.sentIn(), how, delivery.step()));
        }
      }
    }
    return Optional.empty();
  }
}
