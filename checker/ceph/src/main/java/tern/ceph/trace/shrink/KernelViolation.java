package tern.ceph.trace.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.checker.engine.Path;
import tern.kernel.Assertion;
import tern.kernel.Mds;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;

/// A violation found in a trace: either a failed assertion or a violated property. It belongs to
/// one step, or to the state after that step.
public sealed interface KernelViolation {

  /// Returns the name of the assertion or property.
  String name();

  /// Whether this violation occurs in the step from `before` to `after`, or in the state `after`.
  boolean isIn(Model model, Cluster before, Cluster after);

  /// Returns the number of the first step of a path that has this violation, or 0 if the initial
  /// state has it.
  default OptionalInt firstStepIn(Model model, Path<Cluster, ?> path) {
    return IntStream.rangeClosed(0, path.length())
        .filter(step -> isIn(model, path.state(Math.max(0, step - 1)), path.state(step)))
        .findFirst();
  }

  /// An assertion has failed at a rank or a client.
  record Death(Assertion assertion) implements KernelViolation {
    @Override
    public String name() {
      return assertion.toString();
    }

    @Override
    public boolean isIn(Model model, Cluster before, Cluster after) {
      return deaths(after).contains(assertion);
    }
  }

  /// The state violates an invariant.
  record Broken(Property property) implements KernelViolation {
    @Override
    public String name() {
      return property.name();
    }

    @Override
    public boolean isIn(Model model, Cluster before, Cluster after) {
      return !property.holds(model, after);
    }
  }

  /// The step violates an action property.
  record Forbidden(Property property) implements KernelViolation {
    @Override
    public String name() {
      return property.name();
    }

    @Override
    public boolean isIn(Model model, Cluster before, Cluster after) {
      return !property.allows(model, before, after);
    }
  }

  /// Returns the [KernelViolation] that stands for the named assertion or property. The result is
  /// empty if no assertion or required property has that name.
  static Optional<KernelViolation> named(String name) {
    return Stream.<KernelViolation>concat(
            Stream.of(Assertion.values()).map(Death::new),
            Invariants.mustHold()
                .toJavaStream()
                .map(it -> it.kind() == Property.Kind.PROP ? new Forbidden(it) : new Broken(it)))
        .filter(violation -> violation.name().equals(name))
        .findFirst();
  }

  /// Returns the assertions that have failed at ranks and clients.
  static List<Assertion> deaths(Cluster cluster) {
    return Stream.concat(
            cluster.mds().values().toJavaStream().map(Mds::assertion),
            cluster.clients().values().toJavaStream().map(ClientState::assertion))
        .filter(Objects::nonNull)
        .toList();
  }

  /// Returns all violations of a step and of the state that it leads to: first the assertions, then
  /// the properties in the order of the spec.
  static List<KernelViolation> in(Model model, Cluster before, Cluster after) {
    var violations = new ArrayList<KernelViolation>();
    deaths(after).forEach(assertion -> violations.add(new Death(assertion)));
    for (var property : Invariants.violated(model, after)) {
      // NoAssertionInv is reported above, as one violation for each failed assertion.
      if (!property.name().equals("NoAssertionInv")) {
        violations.add(new Broken(property));
      }
    }
    for (var property : Invariants.mustHold()) {
      if (!property.allows(model, before, after)) {
        violations.add(new Forbidden(property));
      }
    }
    return violations;
  }

  /// Like [#in(Model, Cluster, Cluster)], followed by the violations of a user's `own` invariants.
  static List<KernelViolation> in(Model model, List<Property> own, Cluster before, Cluster after) {
    var violations = new ArrayList<>(in(model, before, after));
    own.stream().filter(it -> !it.holds(model, after)).map(Broken::new).forEach(violations::add);
    return violations;
  }

  /// Returns the violations of the last step and the last state of a path.
  static List<KernelViolation> at(Model model, Path<Cluster, ?> path) {
    return at(model, /* own= */ List.of(), path);
  }

  /// Like [#at(Model, Path)], followed by the violations of a user's `own` invariants.
  static List<KernelViolation> at(Model model, List<Property> own, Path<Cluster, ?> path) {
    return in(model, own, path.state(Math.max(0, path.length() - 1)), path.last());
  }
}
