package tern.checker.binding.userclass;

import java.util.HashMap;
import java.util.HashSet;
import java.util.function.Predicate;
import tern.checker.value.SpecState;
import tern.harness.Property;
import tern.harness.Property.Kind;

/// The predicates that a user writes on the states of a class or spec. They may name the state's
/// variables, the properties of a single state, and a spec's parameterless operators.
final class ClassPredicates {
  private ClassPredicates() {}

  /// Parses a predicate; throws a [UserError] if it is malformed.
  static Predicate<Object> parse(ClassBinding binding, String text) {
    var spec = binding.machine().orElse(null);
    var variables = new HashSet<>(ClassSchemas.ofVariables(binding.initial()).keySet());
    var tests = new HashMap<String, Predicate<Object>>();
    if (spec != null) {
      for (var operator : spec.spec().parameterless()) {
        variables.add(operator);
        tests.put(operator, state -> Relations.truth(spec.value(operator, (SpecState) state)));
      }
    }
    binding.properties().stream()
        .filter(ClassPredicates::isAboutOneState)
        .forEach(it -> tests.put(it.name(), it.test()));
    var predicate = PredicateParser.parse(text, variables, tests);
    return state -> predicate.test(new StateVariables(state, spec));
  }

  private static boolean isAboutOneState(Property<?> property) {
    return property.kind() != Kind.LEADS_TO
        && property.kind() != Kind.NO_DEADLOCK
        && property.kind() != Kind.EVERY_STEP;
  }
}
