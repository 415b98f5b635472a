package tern.binding.user;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tern.binding.GoalSearch;
import tern.checker.conform.ExtraStep;
import tern.checker.conform.Mismatch;
import tern.checker.conform.Side;
import tern.checker.value.Fn;
import tern.checker.value.Value;
import tern.engine.explore.Limits;
import tern.support.Suggestions;
import tern.support.UserError;
import tern.tla.trace.NamedCall;

/// Detects that a TLA+ module does not belong to a user's class, because their variables or actions
/// have different names.
final class SpecNameCheck {
  /// The number of states in which to look for a class's actions.
  private static final int MAX_STATES = 1_000_000;

  private SpecNameCheck() {}

  /// Throws a [UserError] if `mismatch` arises because the user's class and its TLA+ module name
  /// their variables or actions differently. The error gives the relevant location in the module.
  ///
  /// @param specActions the names that the spec's steps can have
  static void rejectIfNamesDiffer(
      Mismatch mismatch, Set<String> specActions, UserBinding binding, SpecFile module) {
    if (mismatch instanceof Mismatch.Beginning(var spec, var java, _) && !spec.isEmpty()) {
      var specVariables = variables(spec.getFirst());
      var classVariables = variables(java);
      if (!specVariables.equals(classVariables)) {
        throw new UserError(
            "%s: the spec has the variables %s, but the state of %s has the components %s"
                .formatted(
                    module.locationOfVariables(),
                    String.join(", ", specVariables),
                    binding.name(),
                    String.join(", ", classVariables)));
      }
    }
    if (mismatch instanceof Mismatch.Steps(_, _, var extra)) {
      boolean renamed = extra.stream().map(ExtraStep::side).distinct().count() > 1;
      var advice = renamed ? "; to compare only the states, add --without-names" : "";
      for (var step : extra) {
        var action = step.action().name();
        if (step.side() == Side.SPEC && !UserActions.withoutSearch(binding).contains(action)) {
          requireEvent(action, binding, module, advice);
        }
        if (step.side() == Side.KERNEL && !specActions.contains(action)) {
          throw new UserError(
              "%s: the spec has no action named %s, which is an event of %s%s"
                  .formatted(module.locationOf("Next"), action, binding.name(), advice));
        }
      }
    }
  }

  /// Throws a [UserError] if the class is small enough to explore, and never takes `action`.
  private static void requireEvent(
      String action, UserBinding binding, SpecFile module, String advice) {
    var limits = new Limits(MAX_STATES, binding.limits().time(), binding.limits().heap());
    var graph = GoalSearch.explore(binding.name(), binding.system(), List.of(), limits);
    var actions = UserActions.afterSearch(binding, graph);
    if (graph.complete() && !actions.contains(action)) {
      throw new UserError(
          "%s: %s has no event named %s%s%s"
              .formatted(
                  module.locationOf(action),
                  binding.name(),
                  action,
                  Suggestions.hint(action, actions, binding.name() + " has"),
                  advice));
    }
  }

  /// Returns the names of a state's variables; empty if the state is not a record.
  static Set<String> variables(Value state) {
    return state instanceof Fn record
        ? record.keys().stream()
            .map(NamedCall::unquoted)
            .collect(Collectors.toCollection(TreeSet::new))
        : new TreeSet<>();
  }
}
