package org.example;

import java.util.List;
import java.util.concurrent.Semaphore;
import tern.checker.engine.Step;
import tern.harness.Property;
import tern.harness.StateMachine;

/// A counter that violates its invariant at 2. At 30 it prints a line, and blocks forever.
public record Stalling() implements StateMachine<Integer, String> {
  @Override
  public Integer initial() {
    return 0;
  }

  @Override
  public List<Step<Integer, String>> steps(Integer n) {
    if (n == 30) {
      System.out.println("blocked");
      new Semaphore(0).acquireUninterruptibly();
    }
    return List.of(new Step<>("Up", n + 1));
  }

  @Override
  public List<Property<Integer>> properties() {
    return List.of(Property.always("Small", n -> n < 2));
  }
}
