package tern.checker.ceph.validate;

import io.vavr.collection.List;
import org.jspecify.annotations.Nullable;
import tern.checker.ceph.validate.Validator.Taken;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// A state that is consistent with a log so far.
///
/// @param unchecked the state before the last step, as long as that step's properties are unchecked
/// @param past the steps that lead to the state, most recent first; at least the last of them
/// @param fewestSteps the length of the shortest way to the state that matches the log
/// @param violations the violations on every such way
record CandidateState(
    Cluster cluster,
    @Nullable Cluster unchecked,
    List<Taken> past,
    int fewestSteps,
    List<LoggedViolation> violations) {

  static CandidateState initial(Model model) {
    return new CandidateState(Cluster.initial(model), null, List.empty(), 0, List.empty());
  }

  /// Returns the candidate that a step leads to.
  ///
  /// @param remembers whether to keep the earlier steps
  CandidateState after(Taken step, Cluster next, boolean remembers) {
    return new CandidateState(
        next, cluster, remembers ? past.prepend(step) : List.of(step), fewestSteps + 1, violations);
  }

  boolean isAlive() {
    return past.isEmpty() || cluster.assertionAt(past.head().event()) == null;
  }

  /// Returns a copy that also has the violations of its last step.
  CandidateState checked(PropertyCheck check, int line, int step) {
    return unchecked == null
        ? this
        : violating(
            check.violatedBy(
                unchecked, cluster, violations.map(LoggedViolation::property).asJava()),
            line,
            step);
  }

  /// Returns a copy that also violates the named properties.
  CandidateState violating(Iterable<String> properties, int line, int step) {
    var found = List.ofAll(properties).map(name -> new LoggedViolation(name, line, step));
    return new CandidateState(cluster, null, past, fewestSteps, violations.appendAll(found));
  }

  /// Returns a copy that claims only what also holds for another way of matching the log.
  CandidateState or(CandidateState other) {
    var common =
        violations.flatMap(mine ->
            other
                .violations
                .find(theirs -> theirs.property().equals(mine.property()))
                .map(theirs -> theirs.step() > mine.step() ? theirs : mine));
    return new CandidateState(
        cluster, null, past, Math.min(fewestSteps, other.fewestSteps), common);
  }
}
