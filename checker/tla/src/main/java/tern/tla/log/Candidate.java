package tern.tla.log;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A state that is consistent with a log so far.
///
/// @param unchecked the state before the last step, as long as that step's properties are unchecked
/// @param past the steps that lead to the state; at least the last of them
/// @param fewestSteps the length of the shortest way to the state that matches the log
/// @param violations the violations on every such way
/// @param disputed the properties that only some ways had violated when they were merged
public record Candidate<S, P>(
    S state,
    @Nullable S unchecked,
    P past,
    int fewestSteps,
    List<LoggedViolation<S>> violations,
    Set<String> disputed) {

  /// Creates a candidate for an initial state.
  public Candidate(S state, P past) {
    this(state, null, past, 0, List.of(), Set.of());
  }

  /// Returns the candidate that a step leads to.
  public Candidate<S, P> after(P steps, S next) {
    return new Candidate<>(next, state, steps, fewestSteps + 1, violations, disputed);
  }

  /// Returns the names of the violated properties.
  public List<String> violated() {
    return violations.stream().map(LoggedViolation::property).toList();
  }

  /// Returns a copy that also violates the named properties.
  public Candidate<S, P> violating(List<String> properties, int line, int step) {
    var found = properties.stream().map(name -> new LoggedViolation<>(name, line, step, state));
    var all =
        properties.isEmpty() ? violations : Stream.concat(violations.stream(), found).toList();
    return new Candidate<>(state, null, past, fewestSteps, all, disputed);
  }

  /// Returns a copy that claims only what also holds for another way of matching the log.
  Candidate<S, P> or(Candidate<S, P> other) {
    var common =
        violations.stream()
            .flatMap(mine ->
                other.violations.stream()
                    .filter(theirs -> theirs.property().equals(mine.property()))
                    .limit(1)
                    .map(theirs -> theirs.step() > mine.step() ? theirs : mine));
    var some = new HashSet<>(disputed);
    some.addAll(other.disputed);
    violated().stream().filter(it -> !other.violated().contains(it)).forEach(some::add);
    other.violated().stream().filter(it -> !violated().contains(it)).forEach(some::add);
    return new Candidate<>(
        state, null, past, Math.min(fewestSteps, other.fewestSteps), common.toList(), some);
  }
}
