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

/// A client's sessions and capabilities, stepped by the kernel's [Clients].
public final class ClientNode {
  /// An event, what it has taken from a rank, and the client's value after it.
  public record Stepped(Event.AtClient event, Option<Call> heard, ClientState next) {}

  private final Rules rules;
  private final Client client;
  private final Transport transport;
  private final MonitorLink monitor;
  private final Consumer<Stepped> observer;
  private final Map<Rank, Queue<Call>> heard = new LinkedHashMap<>();
  private ClientState state;
  private Bulletin last;

  /// A client as the model starts it.
  ///
  /// @param observer sees each step before anybody else does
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

  /// The kernel's value.
  public ClientState state() {
    return state;
  }

  /// The number of the last bulletin.
  public int seen() {
    return last.number();
  }

  /// Whether it has handled all that has arrived.
  public boolean isIdle() {
    return heard.values().stream().allMatch(Queue::isEmpty);
  }

  /// [Clock#TICK] milliseconds have passed.
  public void tick() {
    monitor.report(new Report.Beacon(client.name(), 1, seen(), Option.none()));
  }

  /// Collects what has arrived, without a step.
  ///
  /// @throws StopException if the client is shut out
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

  /// Takes all steps that can be taken.
  public void settle() {
    var events = Vector.ofAll(heard.keySet()).flatMap(r -> Enabled.listen(client, r, Budget.NONE));
    boolean moved = true;
    while (moved && !isIdle()) {
      moved = events.exists(event -> take(event).isEmpty());
    }
  }

  /// Takes one step, or tells which guard does not hold.
  ///
  /// @throws StopException if the client aborts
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
      throw new StopException(
          client
              + (state.gone()
                  ? " has left the cluster"
                  : " aborts on assertion " + state.assertion()));
    }
    said.forEach(say ->
        transport.send(
            new Parcel.FromClient(
                client, say.to(), state.instances().getOrElse(say.to(), 1), say.call())));
    return Option.none();
  }
}
