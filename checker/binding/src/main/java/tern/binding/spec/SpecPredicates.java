package tern.binding.spec;

import java.util.List;
import tern.checker.value.SpecState;
import tern.tla.load.SpecEvaluator;

/// The invariants and the constraints of a spec. This class is thread-safe.
public final class SpecPredicates {
  private final SpecAnswers answers;
  private final List<String> invariants;
  private final List<String> constraints;

  SpecPredicates(SpecEvaluator spec, SpecAnswers answers) {
    this.answers = answers;
    this.invariants = spec.invariants();
    this.constraints = spec.constraints();
  }

  boolean hasConstraints() {
    return !constraints.isEmpty();
  }

  public boolean isWithinConstraints(SpecState state) {
    return !hasConstraints() || falseIn(state).stream().noneMatch(constraints::contains);
  }

  /// Returns the names of the invariants and constraints that are false in a state.
  List<String> falseIn(SpecState state) {
    return answers.falseIn(state);
  }

  /// Returns the invariants that are false in a state.
  public List<String> violatedIn(SpecState state) {
    return falseIn(state).stream().filter(invariants::contains).toList();
  }
}
