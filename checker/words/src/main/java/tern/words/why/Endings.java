package tern.words.why;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.kernel.Assertion;
import tern.kernel.Repair;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Property;
import tern.tla.trace.Behaviour;
import tern.tla.trace.Fields;
import tern.words.causality.Breach;
import tern.words.story.KernelMachine;
import tern.words.story.Node;

/// Describes the violations at the end of a trace, and the repairs that remove them.
public final class Endings {
  /// Maps the name of an assertion or a property to the repair that removes its violation, if
  /// known.
  @FunctionalInterface
  public interface Repairs extends Function<String, Optional<String>> {
    Repairs NONE = _ -> Optional.empty();
  }

  private final Repairs repairs;
  private final List<String> headlines = new ArrayList<>();
  private final List<String> lines = new ArrayList<>();
  private final List<String> violated = new ArrayList<>();

  private Endings(Value state, List<Breach> breaches, Repairs repairs) {
    this.repairs = repairs;
    var decoded = KernelMachine.states(new Behaviour(state, List.of()));
    if (decoded.isEmpty()) {
      foreignAborts(state);
    }
    for (var cluster : decoded) {
      Node.all(cluster).forEach(node -> aborted(node, node.assertion(cluster)));
    }
    for (Breach breach : breaches) {
      switch (breach) {
        case Breach.Death _ -> {} // described above, with its node
        case Breach.Broken(var property) -> violated(property, "is violated");
        case Breach.Forbidden(var property) -> violated(property, "is violated by the last step");
      }
    }
  }

  /// Describes and explains the end of a trace of `model`.
  ///
  /// @param otherwise the headline if there is no violation
  public static Ending of(Model model, Behaviour behaviour, Repairs repairs, String otherwise) {
    var path = KernelMachine.path(behaviour);
    var breaches = Breach.at(model, path);
    var endings = new Endings(behaviour.last(), breaches, repairs);
    if (!breaches.isEmpty()) {
      endings.lines.addFirst("Why: " + Why.of(model, path, breaches));
    }
    return endings.ending(otherwise);
  }

  /// Describes the violations in a state, without explaining how they came about.
  public static Ending at(Value state, List<Breach> breaches, Repairs repairs) {
    return new Endings(state, breaches, repairs).ending("");
  }

  /// Describes the end of a trace whose model is unknown. Without the model, failed assertions can
  /// be detected but violated properties cannot.
  ///
  /// @param otherwise the headline if there is no violation
  public static Ending of(Behaviour behaviour, String otherwise) {
    return new Endings(behaviour.last(), List.of(), Repairs.NONE).ending(otherwise);
  }

  private Ending ending(String otherwise) {
    if (headlines.isEmpty()) {
      return new Ending(false, otherwise);
    }
    return new Ending(true, "✗ " + String.join(" ✗ ", headlines), lines, violated);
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

  private void aborted(Node node, @Nullable Assertion assertion) {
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
    }
    repairs.apply(property.name()).ifPresent(this::repair);
  }

  private void repair(String name) {
    var repair =
        Arrays.stream(Repair.values()).filter(it -> it.toString().equals(name)).findFirst();
    lines.add("Repair " + name + repair.map(it -> ": " + it.sentence()).orElse(""));
  }
}
