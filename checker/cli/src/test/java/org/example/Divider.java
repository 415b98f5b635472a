package org.example;

import static tern.harness.Property.always;

import java.util.List;
import tern.checker.engine.Step;
import tern.harness.Property;
import tern.harness.StateMachine;

/// A counter whose invariant `Small` fails at 2, whose invariant `Quotient` throws at 4, and whose
/// steps throw at 6.
public record Divider() implements StateMachine<Divider.State, String> {
  /// The value of the counter.
  public record State(int count) {}

  @Override
  public State initial() {
    return new State(0);
  }

  @Override
  public List<Step<State, String>> steps(State now) {
    if (now.count() == 6) {
      throw new IllegalStateException("too far");
    }
    return List.of(new Step<>("Up", new State(now.count() + 1)));
  }

  @Override
  public List<Property<State>> properties() {
    return List.of(
        always("Small", now -> now.count() != 2),
        always("Quotient", now -> 100 / (4 - now.count()) < 1000));
  }
}
