package org.example;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import tern.checker.engine.Step;
import tern.harness.Assumes;
import tern.harness.Fairness;
import tern.harness.Property;
import tern.harness.StateMachine;

/// A desk that opens and closes, and serves customers while it is open. Customers keep arriving, so
/// the queue needs a bound.
///
/// @param fair the action that is strongly fair
/// @param quits whether the desk may close for good
public record Tickets(String fair, boolean quits)
    implements StateMachine<Tickets.State, String>, Assumes<Tickets.State> {
  /// The desk, and the length of the queue.
  public record State(String desk, int queue) {}

  @Override
  public State initial() {
    return new State("closed", 0);
  }

  @Override
  public List<Step<State, String>> steps(State now) {
    var steps = new ArrayList<Step<State, String>>();
    if (now.desk.equals("closed")) {
      steps.add(new Step<>("Open", new State("open", now.queue)));
      steps.add(new Step<>("Arrive", new State("closed", now.queue + 1)));
    } else if (now.desk.equals("open")) {
      steps.add(new Step<>("Close", new State(quits ? "gone" : "closed", now.queue)));
      steps.add(new Step<>("Serve", new State("open", 0)));
    }
    return steps;
  }

  @Override
  public List<Property<State>> properties() {
    return List.of(
        Property.leadsTo("Served", it -> it.queue > 0, it -> it.queue == 0),
        Property.noDeadlock(it -> it.queue == 0));
  }

  @Override
  public List<Fairness<?>> fairness() {
    return List.of(Fairness.weak("Open"), Fairness.weak("Close"), Fairness.strong(fair));
  }

  @Override
  public List<Predicate<State>> bounds() {
    return List.of(it -> it.queue <= 2);
  }
}
