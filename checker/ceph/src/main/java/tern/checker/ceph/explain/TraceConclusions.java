package tern.checker.ceph.explain;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.binding.report.TraceConclusion;
import tern.checker.ceph.describe.KernelMachine;
import tern.checker.ceph.describe.Participant;
import tern.checker.ceph.reduce.KernelViolation;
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

  private TraceConclusions(Value state, List<KernelViolation> breaches, Repairs repairs) {
    this.repairs = repairs;
    var decoded = KernelMachine.states(new ValuePath(state, List.of()));
    if (decoded.isEmpty()) {
      foreignAborts(state);
    }
    for (var cluster : decoded) {
      Participant.all(cluster).forEach(node -> aborted(node, node.assertion(cluster)));
    }
    for (KernelViolation breach : breaches) {
      switch (breach) {
        case KernelViolation.Death _ -> {} // described above, with its node
        case KernelViolation.Broken(var property) -> violated(property, "is violated");
        case KernelViolation.Forbidden(var property) ->
            violated(property, "is violated by the last step");
      }
    }
  }

  /// Describes and explains the end of a trace of `model`.
  ///
  /// @param otherwise the headline if there is no violation
  public static TraceConclusion of(
      Model model, ValuePath behaviour, Repairs repairs, String otherwise) {
    var path = KernelMachine.path(behaviour);
    var breaches = KernelViolation.at(model, path);
    var endings = new TraceConclusions(behaviour.last(), breaches, repairs);
    if (!breaches.isEmpty()) {
      var why = "Why: " + Why.of(model, path, breaches);
      endings.lines.addFirst(why);
      if (breaches.getFirst() instanceof KernelViolation.Death) {
        endings.details.add(why); // the assertion's own line already states the cause
      }
    }
    return endings.ending(otherwise);
  }

  /// Describes the violations in a state, without explaining how they came about.
  public static TraceConclusion at(Value state, List<KernelViolation> breaches, Repairs repairs) {
    return new TraceConclusions(state, breaches, repairs).ending("");
  }

  /// Describes the end of a trace whose model is unknown. Without the model, failed assertions can
  /// be detected but violated properties cannot.
  ///
  /// @param otherwise the headline if there is no violation
  public static TraceConclusion of(ValuePath behaviour, String otherwise) {
    return new TraceConclusions(behaviour.last(), List.of(), Repairs.NONE).ending(otherwise);
  }

  private TraceConclusion ending(String otherwise) {
    if (headlines.isEmpty()) {
      return new TraceConclusion(false, otherwise);
    }
    return new TraceConclusion(
        true, "✗ " + String.join(" ✗ ", headlines), lines, violated, List.of(), details);
  }

  /// Finds failed assertions in a state that the kernel cannot decode, such as a state of an edited
  /// spec. This works only if each rank still has the field `assertion`.
  private void foreignAborts(Value state) {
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

  private void aborted(Participant node, @Nullable Assertion assertion) {
    if (assertion != null) {
      var name = assertion.toString();
      violated.add(name);
      headlines.add(node + " aborts on assertion " + name + ".");
      var reaction =
          assertion.isException()
              ? " then throws an exception that nothing catches."
              : " asserts that this cannot happen.";
      lines.add(assertion.sentence() + " " + assertion.ceph() + reaction);
      repairs.apply(name).or(() -> repairs.apply("NoAssertionInv")).ifPresent(this::repair);
    }
  }

  private void violated(Property property, String how) {
    violated.add(property.name());
    headlines.add(property.name() + " " + how + ".");
    lines.add(property.name() + ": " + property.sentence());
    if (!property.withoutIt().isEmpty()) {
      lines.add("Without it: " + property.withoutIt());
      details.add(lines.getLast());
    }
    repairs.apply(property.name()).ifPresent(this::repair);
  }

  private void repair(String name) {
    var repair =
        Arrays.stream(Repair.values()).filter(it -> it.toString().equals(name)).findFirst();
    lines.add("Repair " + name + repair.map(it -> ": " + it.sentence()).orElse(""));
  }
}
