package tern.ceph.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.ceph.replay.SharedTlc.TLC;

import io.vavr.collection.Vector;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import tern.ceph.codec.ClusterCodec;
import tern.ceph.codec.ModelCodec;
import tern.checker.value.Value;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Broken;
import tern.kernel.invariant.BrokenStep;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.tla.tlc.SpecService;

/// Compares the properties of spec and kernel where they are false. Most are true in every
/// reachable state, so no other comparison would notice if the spec's were trivially true.
@ResourceLock(SharedTlc.LOCK)
final class ViolationsTest {
  private static final ClusterCodec CLUSTERS = new ClusterCodec();
  private static final List<Property> INVARIANTS =
      Invariants.mustHold().filter(it -> it.kind() == Property.Kind.INV).toJavaList();

  private final Set<String> falseOnBothSides = new TreeSet<>();

  @Test
  void specAndKernelBothFindEachPropertyFalseSomewhere() {
    var models = Broken.all().map(Broken::model).appendAll(BrokenStep.all().map(BrokenStep::model));
    for (var model : models.distinct()) {
      var spec = TLC.on(replayed(model));
      Broken.all().filter(it -> it.model().equals(model)).forEach(it -> compare(spec, it));
      BrokenStep.all().filter(it -> it.model().equals(model)).forEach(it -> compare(spec, it));
    }
    assertEquals(Invariants.mustHold().map(Property::name).toJavaSet(), falseOnBothSides);
  }

  private static ReplayModel replayed(Model model) {
    var constants = ModelCodec.topologyAndBounds(model);
    constants.put(ModelCodec.REEF, Value.of(model.reef()).toString());
    constants.put(
        "Repairs", model.repairs().toList().map(it -> "\"" + it + "\"").mkString("{", ",", "}"));
    return ReplayModel.of(constants.entrySet().stream().map(String::valueOf).toList());
  }

  private void compare(SpecService spec, Broken state) {
    var names = INVARIANTS.stream().map(Property::name).toList();
    var truths =
        spec.values(names, CLUSTERS.encode(state.cluster())).stream().map(Value.of(true)::equals);
    var violated =
        compare(
            INVARIANTS,
            truths.toList(),
            it -> it.holds(state.model(), state.cluster()),
            state.how());
    assertTrue(violated.contains(state.invariant()), state.how());
  }

  private void compare(SpecService spec, BrokenStep step) {
    var truths =
        SharedTlc.stepPropertiesAllow(
            spec, CLUSTERS.encode(step.before()), CLUSTERS.encode(step.after()));
    var violated =
        compare(
            SharedTlc.STEP_PROPERTIES,
            truths,
            it -> it.allows(step.model(), step.before(), step.after()),
            step.how());
    assertTrue(violated.contains(step.property()), step.how());
  }

  /// Returns the names of the false properties, which must be the same on both sides.
  private Vector<String> compare(
      List<Property> properties, List<Boolean> inSpec, Predicate<Property> inKernel, String how) {
    assertEquals(properties.size(), inSpec.size());
    var all = Vector.ofAll(properties);
    var falseInSpec = all.zip(inSpec).reject(it -> it._2).map(it -> it._1.name());
    var falseInKernel = all.reject(inKernel).map(Property::name);
    assertTrue(
        falseInSpec.equals(falseInKernel),
        () ->
            "If %s, the spec violates %s, and the kernel %s."
                .formatted(how, falseInSpec.asJava(), falseInKernel.asJava()));
    falseOnBothSides.addAll(falseInSpec.asJava());
    return falseInSpec;
  }
}
