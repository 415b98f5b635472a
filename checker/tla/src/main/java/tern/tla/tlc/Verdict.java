package tern.tla.tlc;

import java.util.List;
import tern.tla.wire.Fault;

/// TLC's conclusion about a spec.
public sealed interface Verdict {

  /// All checked invariants and properties hold.
  record Holds() implements Verdict {}

  /// The last state of the behaviour violates the named invariant.
  record InvariantViolated(String name, Behaviour behaviour) implements Verdict {}

  /// The behaviour violates the named action property, of the form `P /\ [][A]_v`. Either its last
  /// step violates `A`, or the behaviour is a single initial state that violates `P`.
  record StepPropertyViolated(String name, Behaviour behaviour) implements Verdict {}

  /// The behaviour violates a temporal property. TLC checks all of `names` together, and does not
  /// report which one failed.
  record TemporalViolated(List<String> names, Behaviour behaviour) implements Verdict {
    public TemporalViolated {
      names = List.copyOf(names);
    }
  }

  /// The last state of the behaviour has no successor.
  record Deadlock(Behaviour behaviour) implements Verdict {}

  /// TLC could not read or evaluate the spec. The behaviour leads to the state in which it failed,
  /// and is empty if there is no such state.
  record Failed(Fault fault, Behaviour behaviour) implements Verdict {}

  /// The run was cancelled, by the caller or by its [GraphListener], before it reached a verdict.
  record Cancelled() implements Verdict {}
}
