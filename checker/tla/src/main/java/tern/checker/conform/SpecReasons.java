package tern.checker.conform;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tern.checker.tlc.ActionCall;
import tern.checker.value.SetOf;
import tern.checker.value.Value;
import tern.engine.usercode.OptionalWork;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.FalseGuard;
import tern.tla.trace.Fields;
import tern.tla.wire.StepDetail;

/// Asks TLC for the details of a failure: why an action is disabled, and what a step has chosen.
/// The verdict is known by then, so an answer may be missing.
record SpecReasons(SpecEvaluator spec) {
  /// Returns the line that says why a state does not allow a call.
  ///
  /// @param hints the [#hints] of the refused step, such as the message that it receives
  /// @param hasSteps whether the call is enabled, so that only a choice among the hints is wanted
  Optional<String> whyNot(Value state, ActionCall call, List<Value> hints, boolean hasSteps) {
    var parts = Set.copyOf(hints);
    return guards(state)
        .sorted(Comparator.comparingLong(it -> -count(it.choices(), parts)))
        .filter(it -> it.calls().stream().anyMatch(made -> made.call().equals(call)))
        .filter(it -> !hasSteps || count(it.choices(), parts) > 0)
        .map(FalseGuard::line)
        .findFirst();
  }

  /// Returns a line for each disabled action that could change a variable in which a state differs
  /// from the `wanted` one, the likeliest first.
  List<String> disabledActions(Value state, Value wanted) {
    var actions = spec.service().listedActions();
    var hints = Set.copyOf(hints(state, wanted));
    record Disabled(FalseGuard guard, ActionCall call, long variables) {}
    Function<FalseGuard, Stream<Disabled>> asDisabled =
        guard ->
            guard.calls().stream()
                .filter(it -> actions.contains(it.call().name()))
                .limit(1)
                .map(it -> new Disabled(guard, it.call(), differing(it.primed(), state, wanted)));
    var likeliestLast =
        Comparator.comparingLong(Disabled::variables)
            .thenComparingLong(it -> count(it.call.parameters(), hints))
            .thenComparingInt(it -> it.guard.passed())
            .thenComparingLong(it -> count(it.guard.choices(), hints));
    var lines = new LinkedHashMap<String, String>();
    guards(state)
        .flatMap(asDisabled)
        .filter(it -> it.variables > 0)
        .sorted(likeliestLast.reversed())
        .forEach(
            it -> lines.putIfAbsent(it.call.name(), it.call + " is disabled: " + it.guard.line()));
    return List.copyOf(lines.values());
  }

  private static long differing(List<String> variables, Value one, Value other) {
    return variables.stream()
        .filter(it -> !Fields.get(one, it).equals(Fields.get(other, it)))
        .count();
  }

  /// Returns the values in which two others differ: keys of functions, and elements of sets.
  static List<Value> hints(Value one, Value other) {
    var hints = new ArrayList<Value>();
    if (one instanceof SetOf a && other instanceof SetOf b) {
      Stream.concat(a.elements().stream(), b.elements().stream())
          .filter(it -> a.contains(it) != b.contains(it))
          .forEach(hints::add);
    } else if (Fields.isFunction(one) && Fields.isFunction(other)) {
      var left = Fields.mappings(one);
      var right = Fields.mappings(other);
      for (var key :
          Stream.concat(left.keySet().stream(), right.keySet().stream()).distinct().toList()) {
        if (!Objects.equals(left.get(key), right.get(key))) {
          hints.add(key);
          hints.addAll(hints(left.getOrDefault(key, key), right.getOrDefault(key, key)));
        }
      }
    }
    return hints;
  }

  private Stream<FalseGuard> guards(Value state) {
    return OptionalWork.attempt(spec::service).stream()
        .flatMap(it -> it.falseGuards(state).stream())
        .filter(it -> !it.line().isEmpty());
  }

  private static long count(List<Value> values, Set<Value> hints) {
    return values.stream().distinct().filter(hints::contains).count();
  }

  /// Returns the values that a call chooses with `\E` in one step, such as `with m = 2`.
  Optional<String> choices(Value from, ActionCall call, Value to) {
    var detail = new StepDetail(/* helpers= */ false, /* choices= */ true, /* enclosed= */ false);
    var steps = OptionalWork.attempt(() -> spec.service().namedSteps(List.of(from), detail));
    var choices =
        steps.stream()
            .flatMap(it -> it.getFirst().stream())
            .filter(it ->
                it.state().equals(to) && (it.action().equals(call) || it.calls().contains(call)))
            .limit(1)
            .flatMap(it -> it.choicesOf(call.name()).stream())
            .map(it -> it.name() + " = " + it.value())
            .collect(joining(", "));
    return choices.isEmpty() ? Optional.empty() : Optional.of("with " + choices);
  }
}
