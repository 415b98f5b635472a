package tern.tla.formula;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.tla.wire.Condition;

/// The formulas of a spec that its configuration uses.
///
/// @param variables the names of the variables
/// @param names all strings and names that TLC has met while it loaded the spec, in that order,
///   including those of model values. The order decides what `CHOOSE` chooses.
/// @param modelValues the names of the model values
/// @param next the next-state relation, in which each step passes a [Formula.Named]
/// @param formulas each invariant, state constraint and further requested name
/// @param probes for each of the `formulas`, its conditions in the requested modules
/// @param actionConstraint the conjunction of the action constraints
/// @param properties the part of each `PROPERTY` that a single state or step decides
/// @param symmetry the set of permutations of the `SYMMETRY`
public record ResolvedSpec(
    List<String> variables,
    List<String> names,
    List<String> modelValues,
    Formula init,
    Formula next,
    Map<String, Formula> formulas,
    Map<String, List<Probe>> probes,
    Formula actionConstraint,
    Map<String, Safety> properties,
    List<Formula> assumptions,
    @Nullable Formula symmetry,
    @Nullable Formula view) {

  /// The predicates that tell whether a condition of an invariant ever arises.
  ///
  /// @param isMissed true in a state in which the invariant tests the condition in vain
  public record Probe(Condition condition, Formula arises, Formula isMissed) {}

  /// The conjuncts of a `PROPERTY` that a single state or step decides.
  ///
  /// @param initially a predicate of each initial state
  /// @param everyStep an action that each step satisfies. A conjunct `[]P` appears as `P'`.
  /// @param isWhole whether the property has no other conjunct
  public record Safety(Formula initially, Formula everyStep, boolean isWhole) {}
}
