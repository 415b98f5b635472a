package org.example;

import static java.util.stream.Collectors.toMap;
import static tern.harness.Property.always;
import static tern.harness.Property.eventually;
import static tern.harness.Property.sometimes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import tern.checker.engine.Step;
import tern.harness.Property;
import tern.harness.StateMachine;

/// Clients that acquire and release a lock. A hasty client acquires it even while another holds it.
/// TLA+: `Lock.tla`.
public record Lock(int clients, Manner manner, boolean giving)
    implements StateMachine<Lock.State, Lock.Event> {
  /// Whether clients wait until the lock is free.
  public enum Manner {
    PATIENT,
    HASTY
  }

  /// A record of one acquisition: the client, and the other clients that held the lock at that
  /// time.
  public record Entry(int client, Set<Integer> others) {}

  /// A state; each component is a variable of the spec.
  public record State(Map<Integer, String> client, Set<Integer> holders, List<Entry> last) {
    State with(int number, boolean holds, List<Entry> entries) {
      var clients = new HashMap<>(client);
      clients.put(number, holds ? "holding" : "idle");
      var others = new HashSet<>(holders);
      others.remove(number);
      var all = new HashSet<>(others);
      if (holds) {
        all.add(number);
      }
      return new State(Map.copyOf(clients), Set.copyOf(all), entries);
    }
  }

  /// The actions of the spec.
  public sealed interface Event {
    record Take(int c) implements Event {}

    record Give(int c) implements Event {}
  }

  @Override
  public List<Property<State>> properties() {
    return List.of(
        always("Exclusive", state -> state.holders().size() <= 1),
        sometimes("Taken", state -> !state.holders().isEmpty()),
        eventually("Free", state -> state.holders().isEmpty()));
  }

  @Override
  public State initial() {
    var idle = IntStream.rangeClosed(1, clients).boxed().collect(toMap(c -> c, _ -> "idle"));
    return new State(Map.copyOf(idle), Set.of(), List.of());
  }

  @Override
  public List<Step<State, Event>> steps(State now) {
    var steps = new ArrayList<Step<State, Event>>();
    for (int c = 1; c <= clients; c++) {
      boolean holds = now.holders().contains(c);
      if (!holds && (now.holders().isEmpty() || manner == Manner.HASTY)) {
        var entry = new Entry(c, now.holders());
        steps.add(new Step<>(new Event.Take(c), now.with(c, true, List.of(entry))));
      }
      if (holds && giving) {
        steps.add(new Step<>(new Event.Give(c), now.with(c, false, List.of())));
      }
    }
    return steps;
  }
}
