package tern.runtime;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cluster.Enabled;
import tern.kernel.session.Call;
import tern.kernel.session.Client;

/// A rank's queues of received messages and maps: the receiving end of the model's channels. It
/// supplies the input that each kernel event consumes.
final class Inbox {
  private final Map<Rank, Queue<Parcel.Mail>> mail = new LinkedHashMap<>();
  private final Map<Client, Queue<Call>> calls = new LinkedHashMap<>();
  private Vector<MdsMap> maps = Vector.empty();
  private TreeSet<Client> gone = TreeSet.empty();

  /// The incarnation that has last asked a client to reconnect.
  private int reconnecting;

  Queue<Parcel.Mail> from(Rank p) {
    return mail.computeIfAbsent(p, _ -> new ArrayDeque<>());
  }

  private Queue<Call> from(Client c) {
    return calls.computeIfAbsent(c, _ -> new ArrayDeque<>());
  }

  void add(Parcel.FromClient said) {
    if (said.instance() >= reconnecting && !gone.contains(said.from())) {
      from(said.from()).add(said.call());
    }
  }

  void add(MdsMap map) {
    maps = maps.append(map);
  }

  Vector<MdsMap> maps() {
    return maps;
  }

  void ignoreEvicted(TreeSet<Client> clients) {
    gone = clients;
    gone.forEach(calls::remove);
  }

  /// Records that the rank's current incarnation, `instance`, has asked client `c` to reconnect.
  /// Discards the client's queued messages, because they were sent to earlier incarnations.
  void askedToReconnect(Client c, int instance) {
    reconnecting = instance;
    calls.remove(c);
  }

  Vector<Message> messages() {
    return Vector.ofAll(mail.values()).flatMap(queue -> queue).map(Parcel.Mail::message);
  }

  /// Returns the events that would consume the message at the head of each channel.
  List<Event.AtRank> deliveries(Rank r) {
    var all = new ArrayList<Event.AtRank>();
    mail.forEach((p, queue) -> {
      if (!queue.isEmpty()) {
        Enabled.deliveries(r, p, queue.element().message())
            .filter(e -> Enabled.isOwed(e, /* failing= */ false))
            .forEach(all::add);
      }
    });
    calls.forEach((c, queue) -> {
      if (!queue.isEmpty()) {
        all.add(Enabled.hear(r, c, queue.element()));
      }
    });
    return all;
  }

  /// Returns the input of an event.
  ///
  /// @param isManual whether a trace dictates the event
  Input input(Event.AtRank event, boolean isManual) {
    return switch (event) {
      case Event.Delivery e when !from(e.p()).isEmpty() ->
          new Input.Mail(from(e.p()).element().message());
      case Event.Seeing e when e.k() >= 1 && e.k() <= maps.size() ->
          new Input.Published(maps.get(e.k() - 1));
      case Event.ReconnectTick(_, var c) when gone.contains(c) -> new Input.Lease(true);
      case Event.Hearing e when !from(e.c()).isEmpty() -> new Input.Said(from(e.c()).element());
      case Event.FindIdleSessions(_, var c) -> lease(c, isManual);
      case Event.KillSession(_, var c) -> lease(c, isManual);
      // A server keeps no list of blacklisted clients. It takes an `ApplyBlacklist` step only on
      // request from the embedding application, so the client is assumed to be blacklisted.
      case Event.ApplyBlacklist _ -> new Input.Blacklisted();
      default -> Input.NOTHING;
    };
  }

  /// Returns the state of a client's lease. A running server times out only the clients that the
  /// monitor has evicted. A trace also times out a live client that does not know of its session.
  private Input lease(Client c, boolean isManual) {
    return isManual && !gone.contains(c) ? new Input.Unaware() : new Input.Lease(gone.contains(c));
  }

  void consume(Event.AtRank event) {
    switch (event) {
      case Event.Delivery e -> from(e.p()).remove();
      case Event.Seeing e -> maps = maps.drop(e.k());
      case Event.DelayCapRelease e -> from(e.c()).add(from(e.c()).remove());
      case Event.Hearing e -> from(e.c()).poll();
      default -> {
        // No other event consumes an input.
      }
    }
  }
}
