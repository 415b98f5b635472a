package tern.engine.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.NodeSystem;
import tern.engine.actors.ActorNodes;
import tern.engine.system.Guard;
import tern.engine.system.MutationFingerprint;
import tern.engine.system.Trusted;
import tern.harness.ActorSystem;

/// Notices if a protocol or an actor changes one of its fields, or a variable that it has captured.
/// No state records such a value, so a search may miss the states that depend on it.
public final class FieldWatch {
  private final List<Watched> watched = new ArrayList<>();

  private record Watched(String name, Object owner, long fingerprint) {}

  /// Creates a watch of nothing.
  FieldWatch() {}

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

  /// Returns the error for the first change since this watch was created, if there is any.
  public Optional<InvalidProtocolException> change() {
    return watched.stream()
        .filter(it -> MutationFingerprint.ofCode(it.owner) != it.fingerprint)
        .findFirst()
        .map(it ->
            new InvalidProtocolException(
                it.name + " has changed a field or a captured variable, which no state records",
                "keep that value in the state, or in a transient field if no step or property reads it"));
  }

  /// Throws if there is a [#change]. A search calls this before it says that it has found nothing.
  public void requireUnchanged() {
    var change = change();
    if (change.isPresent()) {
      throw change.get();
    }
  }
}
