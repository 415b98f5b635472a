package tern.runtime;

import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.Rules;
import tern.kernel.client.ClientState;
import tern.kernel.client.Clients;
import tern.kernel.client.Reaction;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Model;
import tern.kernel.session.Call;
import tern.kernel.session.Client;

/// A file-system client with sessions and caps, driven by the kernel's [Clients]. The host calls
/// [#receive] and [#settle] when input arrives, and [#tick] periodically. Not thread-safe.
public final class ClientNode {
  /// A step that the client has taken. `heard` is the rank's message that the step consumed, if
  /// any, and `next` is the client's state after the step.
  public record Stepped(Event.AtClient event, Option<Call> heard, ClientState next) {}

  private final Rules rules;
  private final Client client;
  private final Transport transport;
  private final MonitorLink monitor;
  private final Consumer<Stepped> observer;
  private final Map<Rank, Queue<Call>> heard = new LinkedHashMap<>();
  private ClientState state;
  private Bulletin last;

  /// Creates a client in the model's initial state.
  ///
  /// @param observer is called with each step, before the step's messages are sent
  /// @throws IllegalArgumentException if the model has no such client
  public ClientNode(
      Model model,
      Client client,
      Transport transport,
      MonitorLink monitor,
      Consumer<Stepped> observer) {
    this.client = client;
    this.transport = transport;
    this.monitor = monitor;
    this.observer = observer;
    rules = model.rules();
    state =
        Cluster.initial(model)
            .clients()
            .get(client)
            .getOrElseThrow(
                () -> new IllegalArgumentException("the model has no client " + client));
    last = Bulletin.none(rules.firstMap());
  }

  /// Returns the client's kernel state.
  public ClientState state() {
    return state;
  }

  /// Returns the number of the latest [Bulletin] received from the monitor.
  public int seen() {
    return last.number();
  }

  /// Whether the client has handled every message that it has received.
  public boolean isIdle() {
    return heard.values().stream().allMatch(Queue::isEmpty);
  }

  /// Sends a beacon to the monitor. Call this every [Clock#TICK] milliseconds.
  public void tick() {
    monitor.report(new Report.Beacon(client.name(), /* life= */ 1, seen(), Option.none()));
  }

  /// Queues the bulletins and messages that have arrived, without taking a step.
  ///
  /// @throws StopException if the monitor has evicted the client
  public void receive() {
    for (var it = monitor.receive(); it != null; it = monitor.receive()) {
      last = it.number() > seen() ? it : last;
    }
    if (last.gone().contains(client)) {
      throw new StopException(client + " sent no beacon in time, and the monitor has evicted it");
    }
    for (var it = transport.receive(); it != null; it = transport.receive()) {
      if (it instanceof Parcel.ToClient told) {
        from(told.from()).add(told.call());
      }
    }
  }

  private Queue<Call> from(Rank r) {
    return heard.computeIfAbsent(r, _ -> new ArrayDeque<>());
  }

  /// Handles queued messages until none can be handled.
  public void settle() {
    var events = Vector.ofAll(heard.keySet()).flatMap(r -> Enabled.listen(client, r, Budget.NONE));
    boolean moved = true;
    while (moved && !isIdle()) {
      moved = events.exists(this::tryTake);
    }
  }

  /// Takes the step for `event` if it is enabled, and returns whether it was.
  private boolean tryTake(Event.AtClient event) {
    var unmetPrecondition = take(event);
    return unmetPrecondition.isEmpty();
  }

  /// Takes one step.
  ///
  /// @return the precondition that does not hold, or empty if the step is taken
  /// @throws StopException if the client fails an assertion or leaves the cluster
  public Option<String> take(Event.AtClient event) {
    var line = event instanceof Event.Listening at ? from(at.r()) : new ArrayDeque<Call>();
    var reaction = Clients.step(rules, state, event, line.peek(), last.map().down());
    switch (reaction) {
      case Reaction.Disabled(var guard) -> {
        return Option.some(guard);
      }
      case Reaction.Taken(var next, _) -> state = next;
      case Reaction.Died(var next) -> state = next;
      case Reaction.Gone(var next) -> state = next;
    }
    observer.accept(
        new Stepped(event, line.isEmpty() ? Option.none() : Option.some(line.remove()), state));
    if (!(reaction instanceof Reaction.Taken(_, var said))) {
      throw state.gone()
          ? new StopException(client + " has left the cluster")
          : new StopException(
              ExitCause.ABORTED, client + " " + ExitCause.ABORTS_ON + state.assertion());
    }
    said.forEach(say ->
        transport.send(
            new Parcel.FromClient(
                client, say.to(), state.instances().getOrElse(say.to(), 1), say.call())));
    return Option.none();
  }
}
