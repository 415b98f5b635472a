package tern.checker.ceph.correction;

import io.vavr.collection.Vector;

/// The names and the parts of the state by which a [Correction] shows in a trace.
///
/// @param additions the optional fields and the actions that the correction adds
/// @param changes pieces of the paths at which a changed step leaves another value in the state, or
///   the names of the changed properties
record Footprint(Vector<String> additions, Vector<String> changes) {
  static final Footprint NONE = new Footprint(Vector.empty(), Vector.empty());

  static Footprint adding(String... additions) {
    return new Footprint(Vector.of(additions), Vector.empty());
  }

  static Footprint changing(String... changes) {
    return NONE.andChanging(changes);
  }

  Footprint andChanging(String... more) {
    return new Footprint(additions, changes.appendAll(Vector.of(more)));
  }
}
