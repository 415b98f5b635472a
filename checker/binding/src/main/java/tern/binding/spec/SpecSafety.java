package tern.binding.spec;

import static tern.binding.spec.SpecRequests.ask;

import io.vavr.Lazy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import tern.checker.value.SpecState;
import tern.harness.Property;
import tern.tla.load.SpecEvaluator;

/// Each `PROPERTY` of a spec in the form in which random walks check it. `tern explore` leaves them
/// to TLC.
public final class SpecSafety {
  private final SpecEvaluator spec;
  private final SpecErrors errors;
  private final Supplier<Set<SpecState>> starts;

  SpecSafety(SpecEvaluator spec, SpecErrors errors, List<SpecState> starts) {
    this.spec = spec;
    this.errors = errors;
    this.starts = Lazy.of(() -> Set.copyOf(starts));
  }

  /// Returns two properties for the conjuncts of each `PROPERTY` that a state or step decides, of
  /// which one is about the initial states. Its liveness becomes a property that walks cannot
  /// refute.
  public List<Property<SpecState>> properties() {
    var properties = new ArrayList<Property<SpecState>>();
    for (var shape : ask(spec::shapes)) {
      var name = shape.name();
      if (shape.hasSafety()) {
        properties.add(
            Property.everyStep(name, (from, to) -> !violatedBy(from, to).contains(name)));
        properties.add(
            Property.always(
                name + "(initially)",
                it -> !starts.get().contains(it) || !violatedAtStart(it).contains(name)));
      }
      if (shape.hasLiveness()) {
        properties.add(
            Property.eventually(shape.hasSafety() ? name + "(liveness)" : name, _ -> true));
      }
    }
    return properties;
  }

  List<String> violatedAtStart(SpecState start) {
    return errors.evaluate(
        start, () -> ask(() -> spec.violatedBy(/* from= */ null, start.variables())), List::of);
  }

  private List<String> violatedBy(SpecState from, SpecState to) {
    return errors.evaluate(
        to, () -> ask(() -> spec.violatedBy(from.variables(), to.variables())), List::of);
  }
}
