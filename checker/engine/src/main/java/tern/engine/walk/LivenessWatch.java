package tern.engine.walk;

import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tern.engine.system.CurrentViolations;

/// Follows the liveness properties along a random walk. Where a walk can go no further, it is a
/// whole behaviour under any fairness, so a goal that is still awaited there is violated.
///
/// A walker keeps the awaited goals as a set of their indices, which must never be changed.
public record LivenessWatch<S>(List<Goal<S>> goals) {
  /// The moments from which a goal is awaited.
  public enum Start {
    /// The initial state.
    ONCE,
    /// Each state that satisfies the premise.
    AT_PREMISE,
    /// Every state, so that only the last one matters.
    ALWAYS
  }

  /// A liveness property.
  public record Goal<S>(String name, Start start, Predicate<S> premise, Predicate<S> test) {}

  /// Returns a watch without properties.
  public static <S> LivenessWatch<S> none() {
    return new LivenessWatch<>(List.of());
  }

  /// Returns the goals that are awaited before the initial state.
  BitSet atStart() {
    var awaited = new BitSet();
    for (int i = 0; i < goals.size(); i++) {
      awaited.set(i, goals.get(i).start == Start.ONCE);
    }
    return awaited;
  }

  /// Returns the goals that are awaited after a state, and adds any violations.
  ///
  /// @param isEnd whether the state is within the bound, has no failure, and can no longer change
  BitSet after(BitSet before, Supplier<S> state, boolean isEnd, CurrentViolations violations) {
    var awaited = before;
    S value = null;
    for (int i = 0; i < goals.size(); i++) {
      var goal = goals.get(i);
      boolean isDue = before.get(i) || (isEnd && goal.start == Start.ALWAYS);
      if (!isDue && goal.start != Start.AT_PREMISE) {
        continue;
      }
      try {
        value = value == null ? state.get() : value;
        boolean isUnmet = (isDue || goal.premise.test(value)) && !goal.test.test(value);
        if (isUnmet != before.get(i)) {
          awaited = (BitSet) awaited.clone();
          awaited.flip(i);
        }
        if (isUnmet && isEnd) {
          violations.add(goal.name);
        }
      } catch (Throwable e) {
        violations.add(goal.name, e);
      }
    }
    return awaited;
  }
}
