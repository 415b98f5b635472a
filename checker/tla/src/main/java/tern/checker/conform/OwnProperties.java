package tern.checker.conform;

import java.util.List;
import java.util.function.Predicate;
import tern.harness.Property;
import tern.harness.Property.Kind;

/// Checks a protocol's safety properties in the states and steps of a replay. Each method returns
/// the names of the violated ones.
record OwnProperties<S>(List<Property<S>> properties) {
  List<String> violatedIn(S state) {
    return violated(Kind.ALWAYS, it -> it.test().test(state));
  }

  List<String> violatedByEndIn(S state) {
    return violated(Kind.NO_DEADLOCK, it -> it.test().test(state));
  }

  List<String> violatedByStep(S before, S after) {
    return violated(Kind.EVERY_STEP, it -> before.equals(after) || it.allows(before, after));
  }

  private List<String> violated(Kind kind, Predicate<Property<S>> holds) {
    return properties.stream()
        .filter(it -> it.kind() == kind && fails(it, holds))
        .map(Property::name)
        .toList();
  }

  /// A property may say why it fails, by throwing.
  private boolean fails(Property<S> property, Predicate<Property<S>> holds) {
    try {
      return !holds.test(property);
    } catch (AssertionError _) {
      return true;
    }
  }
}
