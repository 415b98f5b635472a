package tern.ceph.refinement;

import io.vavr.collection.Set;
import io.vavr.collection.Vector;
import java.util.List;

/// One rank's part of the variables of `ManyMigrations`, without its copy of the data.
record AbstractRank(
    String log,
    String todo,
    String phase,
    int peer,
    int inc,
    Vector<Integer> knows,
    int ready,
    Set<Integer> missing,
    Set<Integer> unheard) {

  boolean is(String... phases) {
    return List.of(phases).contains(phase);
  }

  /// TLA+: `Holds`.
  boolean holds() {
    return log.equals("owned") || todo.equals("Finish");
  }

  /// TLA+: `Settled`.
  boolean isSettled() {
    return is("idle") && !todo.equals("Start, Abort") && !todo.equals("Abort");
  }

  AbstractRank withJournal(String log, String todo) {
    return new AbstractRank(log, todo, phase, peer, inc, knows, ready, missing, unheard);
  }

  AbstractRank submitting(String todo) {
    return withJournal(log, todo);
  }

  AbstractRank in(String phase) {
    return in(phase, peer);
  }

  AbstractRank in(String phase, int peer) {
    return new AbstractRank(log, todo, phase, peer, inc, knows, ready, missing, unheard);
  }

  AbstractRank withLife(int inc, Vector<Integer> knows, int ready) {
    return new AbstractRank(log, todo, phase, peer, inc, knows, ready, missing, unheard);
  }

  AbstractRank awaiting(Set<Integer> missing, Set<Integer> unheard) {
    return new AbstractRank(log, todo, phase, peer, inc, knows, ready, missing, unheard);
  }
}
