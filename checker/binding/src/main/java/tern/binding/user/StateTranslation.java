package tern.binding.user;

import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.harness.SpecMapping;
import tern.harness.Walk;
import tern.tla.trace.Trace;
import tern.tla.translate.ByName;

/// Translates the states of a user's class to TLA+ values in the way in which one trace has them.
@FunctionalInterface
interface StateTranslation {
  /// Translates a state.
  ///
  /// @param step the number of the trace's step that the state is compared with; 0 at the start
  Value apply(Object state, int step);

  /// Returns the translation of a trace that Tern has written: [UserSteps#whole] or
  /// [UserSteps#state], whichever has given `initial`.
  ///
  /// @param initial the trace's initial state; null if the trace has no states
  static StateTranslation startingIn(UserBinding binding, @Nullable Value initial) {
    boolean whole =
        initial == null
            || (SpecNameCheck.variables(initial).equals(Set.of(UserSteps.WHOLE))
                && Walk.all(binding.system()).stream()
                    .noneMatch(walk -> UserSteps.state(walk.state()).equals(initial)));
    return whole ? (state, _) -> UserSteps.whole(state) : (state, _) -> UserSteps.state(state);
  }

  /// Returns the translation of any trace. A trace without Tern's header comes from the spec, so it
  /// has the spec's variables, tuples and tags.
  static StateTranslation of(UserBinding binding, Trace trace) {
    var steps = trace.steps();
    var initial = steps.getFirst().state();
    boolean hasVariables =
        binding.initial() instanceof Record || binding.system() instanceof SpecMapping;
    if (initial == null
        || !UserSteps.isOfSpec(trace)
        || !hasVariables
        || binding.spec().isPresent()) {
      return startingIn(binding, initial);
    }
    var variables = UserSteps.specVariables(binding);
    var names = ByName.inferringFromSample();
    return (state, step) -> {
      var sample = steps.get(Math.min(step, steps.size() - 1)).state();
      return names.apply(variables.apply(state), Objects.requireNonNullElse(sample, initial));
    };
  }
}
