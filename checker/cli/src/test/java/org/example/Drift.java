package org.example;

import static tern.harness.Property.always;

import java.util.List;
import tern.checker.engine.Step;
import tern.harness.Property;
import tern.harness.StateMachine;

/// A number that drifts up and down, and violates two invariants at a distance of `limit`.
///
/// @param above the name of the invariant that bounds the number from above
/// @param below the name of the invariant that bounds the number from below
public record Drift(int limit, String above, String below)
    implements StateMachine<Integer, String> {
  /// An action that runs whenever Tern asks on this thread for the steps of a state.
  public static final ThreadLocal<Runnable> OBSERVER = ThreadLocal.withInitial(() -> () -> {});

  @Override
  public Integer initial() {
    return 0;
  }

  @Override
  public List<Step<Integer, String>> steps(Integer now) {
    OBSERVER.get().run();
    return Math.abs(now) == limit
        ? List.of()
        : List.of(new Step<>("Up \"\\u0022\033", now + 1), new Step<>(" Down", now - 1));
  }

  @Override
  public List<Property<Integer>> properties() {
    return List.of(always(above, now -> now < limit), always(below, now -> now > -limit));
  }
}
