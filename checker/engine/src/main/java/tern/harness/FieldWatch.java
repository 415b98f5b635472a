package tern.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tern.checker.engine.Guard;
import tern.checker.engine.MutationFingerprint;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Trusted;

/// Notices if a protocol or an actor changes one of its fields, or a variable that it has captured.
/// That may be harmless, as with a cache or a count of calls, so it gives only a warning.
final class FieldWatch {
  private final List<Watched> watched = new ArrayList<>();

  private record Watched(String name, Object owner, long fingerprint) {}

  FieldWatch(NodeSystem<?, ?, ?, ?> protocol) {
    if (protocol instanceof ActorSystem<?> system) {
      var roster = ActorNodes.of(system).actors().roster();
      roster.addresses().forEach(it -> add("the actor " + it.group(), roster.behaviour(it)));
    }
    if (!(protocol instanceof Trusted)) {
      add(Guard.name(protocol), protocol);
    }
  }

  private void add(String name, Object owner) {
    watched.add(new Watched(name, owner, MutationFingerprint.ofCode(owner)));
  }

  /// Returns a warning about the first change since this watch was created, if there is any.
  Stream<String> warnings() {
    return watched.stream()
        .filter(it -> MutationFingerprint.ofCode(it.owner) != it.fingerprint)
        .limit(1)
        .map(it ->
            it.name
                + " has changed a field or a captured variable, which no state records: keep that value in the state, or in a transient field if no step depends on it");
  }
}
