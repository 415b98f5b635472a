package tern.checker.conform;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Difference;
import tern.checker.value.Fn;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;

/// Recognises the common causes of a failed comparison.
final class MismatchHints {
  private MismatchHints() {}

  /// Returns one line for each likely cause of a mismatch.
  static List<String> of(Mismatch mismatch, Unmatched steps) {
    if (steps.outside()) {
      return List.of(
          "The spec reaches a state outside the class's bound: give the spec the same bound, as a CONSTRAINT in its .cfg file.");
    }
    if (mismatch instanceof Mismatch.Beginning beginning) {
      return beginning.differences().stream().anyMatch(MismatchHints::isNil)
          ? List.of(
              "An Optional or an Option is a set of at most one element. If the spec has a value such as Nil instead, map the state with SameGraph's variables(...), or implement SpecMapping.")
          : ofCase(beginning.spec(), List.of(beginning.kernel()));
    }
    var hints = new ArrayList<>(ofCase(values(steps.spec()), values(steps.javaSide())));
    if (hints.isEmpty()
        && !steps.spec().isEmpty()
        && successors(steps.spec()).equals(successors(steps.javaSide()))) {
      hints.add(
          "These steps differ only in their names. To compare without names, use withoutNames() or --without-names.");
    }
    if (hints.isEmpty() && mismatch instanceof Mismatch.Steps difference) {
      hints.addAll(ofOutcomes(difference, steps));
    }
    return List.copyOf(hints);
  }

  private static boolean isNil(Difference it) {
    return !(it.left() instanceof SetOf) && it.right() instanceof SetOf set && set.size() <= 1;
  }

  /// Returns a line if all steps that one side lacks change nothing, or if that side only lacks a
  /// further outcome of an action.
  private static List<String> ofOutcomes(Mismatch.Steps difference, Unmatched steps) {
    if (steps.spec().isEmpty() == steps.javaSide().isEmpty()) {
      return List.of();
    }
    var lacking = steps.spec().isEmpty() ? "spec" : "class";
    var extra = steps.spec().isEmpty() ? steps.javaSide() : steps.spec();
    if (successors(extra).equals(Set.of(difference.state()))) {
      return List.of("The %s lacks only steps that change nothing.".formatted(lacking));
    }
    return difference.extra().stream()
        .filter(it -> it.action().equals(it.nearest()))
        .limit(1)
        .map(it ->
            "%s has several outcomes here, and the %s lacks one of them."
                .formatted(it.action(), lacking))
        .toList();
  }

  private static Set<Value> successors(List<TraceStep> steps) {
    return steps.stream().map(TraceStep::state).collect(Collectors.toSet());
  }

  private static List<Value> values(List<TraceStep> steps) {
    return steps.stream().flatMap(step -> Stream.of(step.state(), value(step.action()))).toList();
  }

  private static Value value(ActionCall call) {
    return Value.tuple(Value.of(call.name()), Value.tuple(call.parameters()));
  }

  /// Returns a line if a string of the spec and one of the class differ only in case.
  private static List<String> ofCase(List<Value> spec, List<Value> java) {
    var theirs = strings(spec);
    var ours = strings(java);
    for (var text : ours) {
      for (var other : theirs) {
        if (text.equalsIgnoreCase(other) && !theirs.contains(text) && !ours.contains(other)) {
          return List.of(
              "%s in the spec and %s in the class differ only in case: names must match exactly, and an enum constant counts as its toString()."
                  .formatted(Value.of(other), Value.of(text)));
        }
      }
    }
    return List.of();
  }

  private static Set<String> strings(List<Value> values) {
    return values.stream()
        .flatMap(MismatchHints::strings)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Stream<String> strings(Value value) {
    return switch (value) {
      case Str string -> Stream.of(string.text());
      case SetOf set -> set.elements().stream().flatMap(MismatchHints::strings);
      case Tuple tuple -> tuple.elements().stream().flatMap(MismatchHints::strings);
      case Fn fn ->
          Stream.concat(fn.keys().stream(), fn.values().stream()).flatMap(MismatchHints::strings);
      default -> Stream.empty();
    };
  }
}
