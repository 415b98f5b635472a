package tern.tla.wire;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The part that an operator plays in a spec's next-state relation.
public enum OperatorRole {
  /// An action of the relation. The operators that it calls are its helpers.
  ACTION,
  /// An operator that only lists actions, such as `Next` or a PlusCal process.
  GROUP,
  /// A group that also has a disjunct of its own, whose steps take the group's name.
  GROUP_WITH_STEPS;

  /// Returns the index of the operator that names a step with these calls: the outermost action, or
  /// else the innermost group that has steps. Returns -1 if there is neither.
  public static <C> int namingIndex(List<C> calls, Function<C, @Nullable OperatorRole> roles) {
    int found = -1;
    for (int i = 0; i < calls.size(); i++) {
      var role = roles.apply(calls.get(i));
      if (role == ACTION) {
        return i;
      } else if (role == GROUP_WITH_STEPS) {
        found = i;
      }
    }
    return found;
  }
}
