package org.example;

import java.util.List;
import java.util.concurrent.locks.LockSupport;
import tern.checker.engine.Step;
import tern.harness.Property;
import tern.harness.StateMachine;

/// A slow counter without a bound, whose invariant `Small` fails at 3. It reports on standard error
/// that it has reached 20.
public record Endless() implements StateMachine<Integer, String> {
  @Override
  public Integer initial() {
    return 0;
  }

  @Override
  public List<Step<Integer, String>> steps(Integer count) {
    return List.of(new Step<>("Up", count + 1));
  }

  @Override
  public List<Property<Integer>> properties() {
    return List.of(Property.always("Small", n -> n < 3), Property.always("Slow", Endless::pause));
  }

  private static boolean pause(int count) {
    if (count == 20) {
      System.err.println("reached 20");
    }
    LockSupport.parkNanos(1_000_000);
    return true;
  }
}
