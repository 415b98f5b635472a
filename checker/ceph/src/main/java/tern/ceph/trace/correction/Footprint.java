package tern.ceph.trace.correction;

import io.vavr.collection.Vector;
import java.util.function.Predicate;
import tern.kernel.cluster.Model;

/// Where a [Correction] can show in an older trace.
///
/// @param models tests whether the correction can forbid or change a step of a model
/// @param properties the properties whose violation the correction can remove from a trace
/// @param additions the optional fields and the actions that the correction adds
record Footprint(Predicate<Model> models, Vector<String> properties, Vector<String> additions) {
  /// The footprint of a correction that forbids and changes no step.
  static final Footprint NONE = ofSteps(_ -> false);

  static Footprint ofSteps(Predicate<Model> models) {
    return new Footprint(models, Vector.empty(), Vector.empty());
  }

  Footprint changing(String... names) {
    return new Footprint(models, Vector.of(names), additions);
  }

  Footprint adding(String... names) {
    return new Footprint(models, properties, Vector.of(names));
  }
}
