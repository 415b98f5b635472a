package org.example;

import static tern.harness.Property.always;

import java.util.List;
import tern.checker.engine.Step;
import tern.harness.Property;
import tern.harness.StateMachine;

/// A counter whose invariant `Small` fails at 2, whose invariant `Quotient` throws at 4, and whose
/// steps throw at 6.
public record Divider() implements StateMachine<Integer, String> {
  @Override
  public Integer initial() {
    return 0;
  }

  @Override
  public List<Step<Integer, String>> steps(Integer now) {
    if (now == 6) {
      throw new IllegalStateException("too far");
    }
    return List.of(new Step<>("Up", now + 1));
  }

  @Override
  public List<Property<Integer>> properties() {
    return List.of(
        always("Small", now -> now != 2), always("Quotient", now -> 100 / (4 - now) < 1000));
  }
}
