package tern.tla.eval;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.tla.eval.code.Successors;
import tern.tla.eval.value.Undefined;
import tern.tla.formula.ResolvedSpec;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcException;
import tern.tla.wire.Remark;

/// Puts the same questions to the evaluator and to TLC, and collects the differences.
final class Comparison {
  /// The first difference for each [#subject].
  final Map<String, String> differences = new LinkedHashMap<>();

  /// The questions that the evaluator has left to TLC, with its reasons.
  final List<String> refusals = new ArrayList<>();

  /// The number of questions that both have been asked.
  int answers;

  /// The formula that the next questions are about.
  String subject = "";

  final ResolvedSpec resolved;
  private final SpecEvaluator spec;
  private final TranslatedSpec translated;
  private final Numbering numbering;
  private final Evaluator evaluator;
  private final Map<String, Code> properties = new LinkedHashMap<>();

  record Step(ActionCall action, Value state) {}

  /// Translates a spec, with the definitions that [#value] may name.
  Comparison(SpecEvaluator spec, List<String> names) {
    this.spec = spec;
    this.resolved = spec.resolved(names).orElseThrow();
    this.translated = TranslatedSpec.of(resolved);
    this.numbering = translated.numbering();
    this.evaluator = translated.evaluator();
    resolved
        .properties()
        .forEach((name, it) -> properties.put(name, translated.translate(it.everyStep())));
  }

  void value(String name, Value state) {
    compare(
        state,
        () -> numbering.value(evaluator.value(translated.formula(name), numbering.numbers(state))),
        () -> spec.service().values(List.of(name), state).getFirst());
  }

  void allows(String property, Value from, Value to) {
    var action = Objects.requireNonNull(properties.get(property));
    compare(
        from + " to " + to,
        () -> evaluator.holds(action, numbering.numbers(from), numbering.numbers(to)),
        () -> spec.service().violatedBy(List.of(property), from, to).isEmpty());
  }

  void initialStates() {
    compare(
        "Init",
        () -> {
          var found = evaluator.initialStates();
          var states = new LinkedHashSet<Value>();
          for (int i = 0; i < found.count(); i++) {
            states.add(state(found, i));
          }
          return states;
        },
        () -> Set.copyOf(spec.service().initialStates()));
  }

  void steps(Value state) {
    compare(
        state,
        () -> {
          var found = evaluator.successors(numbering.numbers(state));
          var steps = new LinkedHashSet<Step>();
          for (int i = 0; i < found.count(); i++) {
            steps.add(new Step(numbering.action(found.event(i)), state(found, i)));
          }
          return steps;
        },
        () -> stepsOfTlc(state));
  }

  Set<Step> stepsOfTlc(Value state) {
    return spec.service().namedStepsWithoutHelpers(List.of(state)).getFirst().stream()
        .map(it -> new Step(it.action(), it.state()))
        .collect(toSet());
  }

  private Value state(Successors successors, int index) {
    int[] numbers = new int[translated.width()];
    successors.copyState(index, numbers);
    return numbering.state(numbers);
  }

  private void compare(Object place, Supplier<Object> byEvaluator, Supplier<Object> byTlc) {
    Object own;
    try {
      own = byEvaluator.get();
    } catch (Undefined e) {
      refusals.add("%s%n  because of %s".formatted(subject, e.getMessage()));
      return;
    } catch (RuntimeException e) {
      own = e + " at " + List.of(e.getStackTrace()).subList(0, 3);
    }
    answers++;
    var other = ask(byTlc);
    if (!own.equals(other)) {
      differences.putIfAbsent(
          subject, "%s%n  in %s%n  evaluator: %s%n  TLC: %s".formatted(subject, place, own, other));
    }
  }

  /// Returns TLC's answer, or else its error or its new warning.
  private Object ask(Supplier<Object> byTlc) {
    int known = warnings().size();
    try {
      var answer = byTlc.get();
      return warnings().size() > known ? warnings().getLast() : answer;
    } catch (TlcException e) {
      return e;
    }
  }

  private List<String> warnings() {
    return spec.service().remarks().texts(Remark.Kind.TLC_WARNING);
  }
}
