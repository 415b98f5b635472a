package tern.ceph.trace.describe;

import java.util.Optional;
import java.util.function.BiPredicate;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Check;
import tern.kernel.invariant.Property;

/// The test of a user's invariant, which can name the part of its formula that is false.
public interface ExplainedTest extends BiPredicate<Model, Cluster> {
  Optional<String> failingPart(Cluster state);

  /// Returns the part of a property that is false in a state; empty for a built-in property.
  static Optional<String> failingPart(Property property, Cluster state) {
    return property.check() instanceof Check.AtRest(ExplainedTest test)
        ? test.failingPart(state)
        : Optional.empty();
  }
}
