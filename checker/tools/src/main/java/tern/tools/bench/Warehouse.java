package tern.tools.bench;

import static tern.harness.Property.always;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tern.checker.engine.Step;
import tern.harness.Copy;
import tern.harness.Property;
import tern.harness.StateMachine;

/// A state machine for benchmarks: customers queue for an item, reserve it, and then buy or return
/// it. Unlike in two-phase commit, every step changes the state, and collections also shrink.
public record Warehouse(int customers, int items)
    implements StateMachine<Warehouse.State, Warehouse.Event> {

  /// The state of the warehouse.
  ///
  /// @param reserved the customer for whom each item is reserved
  /// @param served the customers who have bought an item
  public record State(List<Integer> queue, Map<Integer, Integer> reserved, Set<Integer> served) {}

  /// A step that concerns one customer.
  public record Event(String action, int customer) {}

  @Override
  public State initial() {
    return new State(List.of(), Map.of(), Set.of());
  }

  @Override
  public List<Step<State, Event>> steps(State now) {
    var steps = new ArrayList<Step<State, Event>>();
    for (int customer = 1; customer <= customers; customer++) {
      if (!now.queue.contains(customer) && !now.reserved.containsValue(customer)) {
        var joined =
            new State(
                Copy.with(now.queue, customer), now.reserved, Copy.without(now.served, customer));
        steps.add(new Step<>(new Event("Join", customer), joined));
      }
    }
    for (int item = 1; item <= items; item++) {
      var holder = now.reserved.get(item);
      if (holder != null) {
        var free = Copy.without(now.reserved, item);
        steps.add(new Step<>(new Event("Return", holder), new State(now.queue, free, now.served)));
        var bought = new State(now.queue, free, Copy.with(now.served, holder));
        steps.add(new Step<>(new Event("Buy", holder), bought));
      } else if (!now.queue.isEmpty()) {
        int first = now.queue.getFirst();
        var rest = List.copyOf(now.queue.subList(1, now.queue.size()));
        var reserving = new State(rest, Copy.with(now.reserved, item, first), now.served);
        steps.add(new Step<>(new Event("Reserve" + item, first), reserving));
      }
    }
    return steps;
  }

  @Override
  public List<Property<State>> properties() {
    return List.of(
        always("OneItemEach", it -> Set.copyOf(it.reserved.values()).size() == it.reserved.size()));
  }
}
