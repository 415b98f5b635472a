package tern.binding.user;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.binding.predicate.PredicateParser;
import tern.binding.predicate.Relations;
import tern.binding.predicate.StateVariables;
import tern.binding.spec.SpecMachine;
import tern.checker.value.SpecState;
import tern.engine.serve.PageGoal;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.support.UserError;

/// A predicate that a user writes on a class or spec. It may name the state's variables, the
/// properties, and a spec's parameterless operators.
public final class UserPredicate implements PageGoal<Object>, Predicate<Object> {
  private final @Nullable SpecMachine spec;

  /// The tests of the properties and operators that the state alone decides.
  private final Map<String, Predicate<Object>> tests = new HashMap<>();

  /// The constants and operators of a spec that the predicate names.
  final List<String> operators;

  private final PredicateParser.Parsed parsed;
  private final List<Property<Object>> named;

  /// Parses a predicate; throws a [UserError] if it is malformed.
  public UserPredicate(UserBinding binding, String text) {
    var machine = binding.spec().orElse(null);
    this.spec = machine;
    var variables = new HashSet<>(UserSchemas.ofVariables(binding.initial()).keySet());
    if (machine != null) {
      for (var operator : machine.spec().parameterless()) {
        variables.add(operator);
        tests.put(operator, state -> Relations.truth(machine.value(operator, (SpecState) state)));
      }
    }
    this.operators = Stream.of(text.split("\\W+")).filter(tests::containsKey).distinct().toList();
    var properties = binding.properties();
    properties.stream()
        .filter(it -> it.kind() != Kind.NO_DEADLOCK && it.kind() != Kind.EVERY_STEP)
        .forEach(it -> tests.put(it.name(), it.test()));
    var names = new HashSet<>(tests.keySet());
    properties.forEach(it -> names.add(it.name()));
    this.parsed = PredicateParser.parse(text, variables, names);
    this.named = properties.stream().filter(it -> parsed.properties().contains(it.name())).toList();
  }

  @Override
  public boolean test(Object state, Predicate<String> holds) {
    Predicate<String> truth =
        name -> {
          var test = tests.get(name);
          return test == null ? holds.test(name) : test.test(state);
        };
    return parsed.test().test(new StateVariables(state, spec, truth));
  }

  @Override
  public boolean test(Object state) {
    return test(
        state,
        name -> {
          throw needsSteps(name);
        });
  }

  /// Returns this predicate; throws a [UserError] if it needs more than a state.
  UserPredicate onStates() {
    for (var name : parsed.properties()) {
      if (!tests.containsKey(name)) {
        throw needsSteps(name);
      }
    }
    return this;
  }

  private static UserError needsSteps(String property) {
    return new UserError(
        property
            + " depends on steps, not on one state, so only a goal of tern page can name it; tern explore finds its violation");
  }

  /// Returns the reasons to doubt that the evaluations so far have tested what the user meant.
  ///
  /// @param isReached whether the search has stopped at a state that satisfies the predicate
  public List<String> doubts(boolean isReached) {
    var ofLiveness =
        named.stream()
            .filter(it -> it.kind().isLiveness())
            .map(it ->
                "%s is a liveness property, but only its predicate is tested, in one state; tern explore decides it"
                    .formatted(it.name()));
    var ofKeys =
        parsed.lookUps().entrySet().stream()
            .filter(it -> !isReached && !it.getValue())
            .map(it -> "no state that was searched has the entry " + it.getKey());
    return Stream.concat(ofLiveness, ofKeys).toList();
  }
}
