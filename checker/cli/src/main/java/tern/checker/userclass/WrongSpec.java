package tern.checker.userclass;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tern.checker.conform.Mismatch;
import tern.checker.conform.Side;
import tern.checker.value.Fn;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.tla.UserError;
import tern.tla.config.Nearest;

/// Detects that a TLA+ module does not belong to a user's class, because their variables or actions
/// have different names.
final class WrongSpec {
  private WrongSpec() {}

  /// Throws a [UserError] if `mismatch` arises because the user's class and its TLA+ module name
  /// their variables or actions differently. The error gives the relevant location in the module.
  ///
  /// @param actions the names of the actions that the class has
  static void rejectIfNamesDiffer(
      Mismatch mismatch, ClassBinding protocol, Set<String> actions, SpecFile module) {
    if (mismatch instanceof Mismatch.Beginning(var spec, var java, _) && !spec.isEmpty()) {
      var specVariables = variables(spec.getFirst());
      var classVariables = variables(java);
      if (!specVariables.equals(classVariables)) {
        throw new UserError(
            "%s: the spec has the variables %s, but the state of %s has the components %s"
                .formatted(
                    module.locationOfVariables(),
                    String.join(", ", specVariables),
                    protocol.name(),
                    String.join(", ", classVariables)));
      }
    }
    if (mismatch instanceof Mismatch.Steps(_, _, var extra)) {
      for (var step : extra) {
        var action = step.action().name();
        if (step.side() == Side.SPEC && !actions.contains(action)) {
          throw new UserError(
              "%s: %s has no event named %s%s"
                  .formatted(
                      module.locationOf(action),
                      protocol.name(),
                      action,
                      Nearest.hint(action, actions, protocol.name() + " has")));
        }
        if (step.side() == Side.KERNEL && !module.defines(action)) {
          throw new UserError(
              "%s: the spec has no action named %s, which is an event of %s"
                  .formatted(module.locationOf("Next"), action, protocol.name()));
        }
      }
    }
  }

  /// Returns the names of a state's variables; empty if the state is not a record.
  static Set<String> variables(Value state) {
    return state instanceof Fn record
        ? record.keys().stream()
            .map(key -> key instanceof Str name ? name.text() : key.toString())
            .collect(Collectors.toCollection(TreeSet::new))
        : new TreeSet<>();
  }
}
