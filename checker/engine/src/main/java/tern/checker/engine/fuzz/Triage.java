package tern.checker.engine.fuzz;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tern.checker.engine.Subject;
import tern.checker.engine.guard.ThrowSite;

/// Deduplicates the fuzzer's violations, and keeps one shrunk schedule for each property and cause.
public final class Triage {
  /// The initial allowance of work for examining the violations of one property. The work is
  /// limited because violations are frequent and finding their cause is slow. Examining a violation
  /// costs one unit, and shrinking it costs [#REDUCTION] units. The allowance grows by one unit for
  /// every [#EVENTS] steps of the fuzzer.
  private static final int CREDIT = 100;

  private static final int EVENTS = 1_000;
  private static final int REDUCTION = 20;

  private final Subject subject;
  private final Causes causes;
  private final int states;
  private final List<ShrunkViolation> found = new ArrayList<>();
  private final Map<String, Long> spent = new HashMap<>();

  /// Creates an instance with an empty list of violations.
  ///
  /// @param states the maximum number of states that each search for a shorter schedule may visit;
  ///   see [Shrinker#shrink]
  public Triage(Subject subject, Causes causes, int states) {
    this.subject = subject;
    this.causes = causes;
    this.states = states;
  }

  /// Returns the distinct violations, each with its shrunk schedule, in the order in which they
  /// were found.
  public List<ShrunkViolation> found() {
    return List.copyOf(found);
  }

  /// Examines a violation. Returns its shrunk form if no earlier violation had the same property
  /// and cause, or else empty.
  public Optional<ShrunkViolation> add(RawViolation hit) {
    try {
      return examine(hit);
    } finally {
      subject.end();
    }
  }

  /// Like [#add], but neither shrinks the schedule nor looks for its cause.
  Optional<ShrunkViolation> addAsItIs(RawViolation hit) {
    return isKnown(hit) ? Optional.empty() : keep(hit, Causes.UNKNOWN, hit.schedule(), false);
  }

  private boolean isKnown(RawViolation hit) {
    return found.stream().anyMatch(it -> it.hit().name().equals(hit.name()));
  }

  /// Whether [#add] would examine a violation.
  boolean mayBeNew(RawViolation hit) {
    return !isKnown(hit) || (!causes.equals(Causes.NONE) && hasCredit(hit));
  }

  private Optional<ShrunkViolation> examine(RawViolation hit) {
    var name = hit.name();
    var known =
        found.stream()
            .filter(it -> it.hit().name().equals(name))
            .map(ShrunkViolation::cause)
            .toList();
    if (!mayBeNew(hit)) {
      return Optional.empty();
    }
    Predicate<List<String>> other =
        schedule ->
            known.stream()
                .noneMatch(it -> !it.equals(Causes.UNKNOWN) && causes.removes(it, name, schedule));
    spent.merge(name, 1L, Long::sum);
    if (!other.test(hit.schedule())) {
      return Optional.empty();
    }
    spent.merge(name, (long) REDUCTION, Long::sum);
    // First shorten the schedule without regard to the violation's cause. Otherwise, steps might be
    // kept only because they avoid a known cause, and a duplicate would look like a new violation.
    var dropping = new Shrinker(subject, name, hit.schedule(), unused -> true);
    dropping.drop();
    var needed = dropping.schedule();
    if (!other.test(needed)
        || (known.contains(Causes.UNKNOWN) && known.contains(causes.of(name, needed)))) {
      return Optional.empty();
    }
    var shrinker = new Shrinker(subject, name, needed, other);
    boolean shortest = shrinker.shrink(states);
    var cause = causes.of(name, shrinker.schedule());
    return known.contains(cause)
        ? Optional.empty()
        : keep(hit, cause, shrinker.schedule(), shortest);
  }

  private Optional<ShrunkViolation> keep(
      RawViolation hit, String cause, List<String> schedule, boolean shortest) {
    var name = ThrowSite.without(hit.name());
    for (var other : found) {
      if (other.name().equals(name) && !other.hit().name().equals(hit.name())) {
        name = name.equals(hit.name()) ? name + " elsewhere" : hit.name();
      }
    }
    found.add(new ShrunkViolation(name, hit, cause, schedule, shortest));
    return Optional.of(found.getLast());
  }

  /// Whether `hit` may be examined without exceeding the limit on work. Each violated property has
  /// its own limit; see [#CREDIT]. Always true for a violation from a stored corpus.
  private boolean hasCredit(RawViolation hit) {
    return hit.events() == 0 || spent.getOrDefault(hit.name(), 0L) < CREDIT + hit.events() / EVENTS;
  }
}
