package tern.examples;

import static java.util.stream.Collectors.toMap;
import static tern.harness.Property.always;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import tern.checker.engine.Step;
import tern.harness.Copy;
import tern.harness.Property;
import tern.harness.StateMachine;

/// A lock service that grants its lock as a lease of a few ticks, so that a crashed client cannot
/// keep it. It has a deliberate bug: two clients can hold the lock at the same time. Find out how,
/// then fix [#held]. TLA+: `LeaseLock.tla`.
///
/// @param clients the number of clients
/// @param lease the length of a lease, in ticks
public record LeaseLock(int clients, int lease)
    implements StateMachine<LeaseLock.State, LeaseLock.Event> {

  /// The state of one client.
  ///
  /// @param waited the ticks since the client asked for the lock, capped at the length of a lease
  /// @param left the ticks for which the client believes that it still holds the lock, or 0
  public record Client(boolean asking, int waited, int left) {
    static final Client IDLE = new Client(false, 0, 0);
  }

  /// The global state. Each component is a variable of the spec.
  ///
  /// @param owner the client that holds the lease according to the service, or 0 for none
  /// @param left the ticks until that lease expires
  /// @param granted the clients to which a grant message is in flight
  public record State(Map<Integer, Client> client, int owner, int left, Set<Integer> granted) {

    State with(int number, Client changed) {
      return new State(Copy.with(client, number, changed), owner, left, granted);
    }

    State withGranted(Set<Integer> changed) {
      return new State(client, owner, left, changed);
    }
  }

  /// The actions of the spec.
  public sealed interface Event {
    record Ask(int c) implements Event {}

    record Grant(int c) implements Event {}

    record Receive(int c) implements Event {}

    record Tick() implements Event {}
  }

  @Override
  public List<Property<State>> properties() {
    return List.of(always("Exclusive", LeaseLock::isExclusive));
  }

  /// Whether at most one client believes that it holds the lock.
  private static boolean isExclusive(State state) {
    return state.client().values().stream().filter(client -> client.left() > 0).count() <= 1;
  }

  /// Returns how long a client believes that it holds the lock, in ticks from the arrival of the
  /// grant message.
  int held(Client client) {
    return lease;
  }

  @Override
  public State initial() {
    var idle = IntStream.rangeClosed(1, clients).boxed().collect(toMap(c -> c, _ -> Client.IDLE));
    return new State(idle, 0, 0, Set.of());
  }

  @Override
  public List<Step<State, Event>> steps(State now) {
    var steps = new ArrayList<Step<State, Event>>();
    for (int number = 1; number <= clients; number++) {
      int c = number;
      var client = now.client().get(c);
      if (client.equals(Client.IDLE)) {
        steps.add(new Step<>(new Event.Ask(c), now.with(c, new Client(true, 0, 0))));
      }
      if (client.asking() && now.owner() == 0 && !now.granted().contains(c)) {
        var lent = new State(now.client(), c, lease, now.granted());
        steps.add(new Step<>(new Event.Grant(c), lent.withGranted(Copy.with(now.granted(), c))));
      }
      if (now.granted().contains(c)) {
        var holding = now.with(c, new Client(false, 0, held(client)));
        steps.add(
            new Step<>(new Event.Receive(c), holding.withGranted(Copy.without(now.granted(), c))));
      }
    }
    steps.add(new Step<>(new Event.Tick(), tick(now)));
    return steps;
  }

  private State tick(State now) {
    var later =
        now.client().entrySet().stream()
            .collect(toMap(Map.Entry::getKey, it -> tick(it.getValue())));
    int left = Math.max(0, now.left() - 1);
    return new State(later, left == 0 ? 0 : now.owner(), left, now.granted());
  }

  private Client tick(Client client) {
    int waited = client.asking() ? Math.min(lease, client.waited() + 1) : 0;
    return new Client(client.asking(), waited, Math.max(0, client.left() - 1));
  }
}
