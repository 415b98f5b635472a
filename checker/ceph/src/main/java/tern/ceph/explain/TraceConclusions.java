package tern.ceph.explain;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.binding.report.TraceConclusion;
import tern.ceph.trace.describe.ExplainedTest;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.describe.Participant;
import tern.ceph.trace.shrink.KernelViolation;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.kernel.Assertion;
import tern.kernel.Repair;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Property;
import tern.tla.trace.Fields;
import tern.tla.trace.ValuePath;

/// Describes the violations at the end of a trace, and the repairs that remove them.
public final class TraceConclusions {
  /// Maps the name of an assertion or a property to the repair that removes its violation, if
  /// known.
  @FunctionalInterface
  public interface Repairs extends Function<String, Optional<String>> {
    Repairs NONE = _ -> Optional.empty();
  }

  private final Repairs repairs;
  private final List<String> headlines = new ArrayList<>();
  private final List<String> lines = new ArrayList<>();
  private final List<String> details = new ArrayList<>();
  private final List<String> violated = new ArrayList<>();

  private TraceConclusions(Value state, List<KernelViolation> violations, Repairs repairs) {
    this.repairs = repairs;
    var decoded = KernelMachine.states(new ValuePath(state, List.of()));
    if (decoded.isEmpty()) {
      addUndecodedAborts(state);
    }
    for (var cluster : decoded) {
      Participant.all(cluster)
          .forEach(participant -> addAbort(participant, participant.assertion(cluster)));
    }
    for (KernelViolation violation : violations) {
      switch (violation) {
        case KernelViolation.Death _ -> {} // described above, with its participant
        case KernelViolation.Broken(var property) -> {
          addViolation(property, "is violated");
          decoded.forEach(it -> ExplainedTest.failingPart(property, it).ifPresent(lines::add));
        }
        case KernelViolation.Forbidden(var property) ->
            addViolation(property, "is violated by the last step");
      }
    }
  }

  /// Describes and explains the end of a trace of `model`.
  ///
  /// @param otherwise the headline if there is no violation
  public static TraceConclusion of(
      Model model, ValuePath behaviour, Repairs repairs, String otherwise) {
    return of(model, /* own= */ List.of(), behaviour, repairs, otherwise);
  }

  /// Like [#of(Model, ValuePath, Repairs, String)], but also tests a user's `own` invariants.
  public static TraceConclusion of(
      Model model, List<Property> own, ValuePath behaviour, Repairs repairs, String otherwise) {
    var path = KernelMachine.path(behaviour);
    var violations = KernelViolation.at(model, own, path);
    var conclusions = new TraceConclusions(behaviour.last(), violations, repairs);
    if (!violations.isEmpty()) {
      var why = "Why: " + Why.of(model, path, violations);
      conclusions.lines.addFirst(why);
      if (violations.getFirst() instanceof KernelViolation.Death) {
        conclusions.details.add(why); // the assertion's own line already states the cause
      }
    }
    return conclusions.conclusion(otherwise);
  }

  /// Describes the violations in a state, without explaining how they came about.
  public static TraceConclusion at(Value state, List<KernelViolation> violations, Repairs repairs) {
    return new TraceConclusions(state, violations, repairs).conclusion("");
  }

  /// Describes the end of a trace whose model is unknown. Without the model, failed assertions can
  /// be detected but violated properties cannot.
  ///
  /// @param otherwise the headline if there is no violation
  public static TraceConclusion of(ValuePath behaviour, String otherwise) {
    return new TraceConclusions(behaviour.last(), List.of(), Repairs.NONE).conclusion(otherwise);
  }

  private TraceConclusion conclusion(String otherwise) {
    if (headlines.isEmpty()) {
      return new TraceConclusion(false, otherwise);
    }
    return new TraceConclusion(
        true, "✗ " + String.join(" ✗ ", headlines), lines, violated, List.of(), details);
  }

  /// Finds failed assertions in a state that the kernel cannot decode, such as a state of an edited
  /// spec. This works only if each rank still has the field `assertion`.
  private void addUndecodedAborts(Value state) {
    var ranks = Fields.get(state, "mds").filter(Fields::isFunction).map(Fields::mappings);
    ranks
        .orElse(Map.of())
        .forEach((rank, mds) -> {
          var name = Fields.isFunction(mds) ? Fields.get(mds, "assertion").orElse(null) : null;
          if (name instanceof Str it && !it.text().isEmpty()) {
            violated.add(it.text());
            headlines.add("r" + rank + " aborts on assertion " + it.text() + ".");
          }
        });
  }

  private void addAbort(Participant participant, @Nullable Assertion assertion) {
    if (assertion != null) {
      var name = assertion.toString();
      violated.add(name);
      headlines.add(participant + " aborts on assertion " + name + ".");
      var reaction =
          assertion.isException()
              ? " then throws an exception that nothing catches."
              : " asserts that this cannot happen.";
      lines.add(assertion.sentence() + " " + assertion.ceph() + reaction);
      repairs.apply(name).or(() -> repairs.apply("NoAssertionInv")).ifPresent(this::addRepair);
    }
  }

  private void addViolation(Property property, String how) {
    violated.add(property.name());
    headlines.add(property.name() + " " + how + ".");
    lines.add(property.name() + ": " + property.sentence());
    if (!property.withoutIt().isEmpty()) {
      lines.add("Without it: " + property.withoutIt());
      details.add(lines.getLast());
    }
    repairs.apply(property.name()).ifPresent(this::addRepair);
  }

  private void addRepair(String name) {
    var repair =
        Arrays.stream(Repair.values()).filter(it -> it.toString().equals(name)).findFirst();
    var line = "Repair " + name + repair.map(it -> ": " + it.sentence()).orElse("");
    lines.add(line);
    int end = line.indexOf(". ");
    if (end >= 0) {
      details.add(line.substring(end + 1)); // a brief outcome has only the first sentence
    }
  }
}
