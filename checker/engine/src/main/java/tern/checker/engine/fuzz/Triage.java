package tern.checker.engine.fuzz;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tern.checker.engine.Subject;

/// Deduplicates the fuzzer's violations, and keeps one shrunk schedule for each property and cause.
public final class Triage {
  /// The initial work allowance of each property, needed because violations are frequent and
  /// finding a cause is slow. A property earns one unit every [#EVENTS] events. Examining a
  /// violation costs one unit, and shrinking it costs [#REDUCTION].
  private static final int CREDIT = 100;

  private static final int EVENTS = 1_000;
  private static final int REDUCTION = 20;

  private final Subject subject;
  private final Causes causes;
  private final int states;
  private final List<Found> found = new ArrayList<>();
  private final Map<String, Long> spent = new HashMap<>();

  /// Creates a triage that has seen no violation.
  ///
  /// @param states the maximum number of states for each search; see [Shrinker#shrink]
  public Triage(Subject subject, Causes causes, int states) {
    this.subject = subject;
    this.causes = causes;
    this.states = states;
  }

  /// Returns the shrunk violations, in the order in which they were found.
  public List<Found> found() {
    return List.copyOf(found);
  }

  /// Examines a violation. Returns it shrunk if its property or cause is new.
  public Optional<Found> add(Hit hit) {
    var name = hit.name();
    var known = found.stream().filter(it -> it.name().equals(name)).map(Found::cause).toList();
    if (!known.isEmpty() && (causes.equals(Causes.NONE) || !hasCredit(hit))) {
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
    // First drop steps regardless of the cause. Steps that were kept only to avoid a known cause
    // would make the violation look new.
    var dropping = new Shrinker(subject, name, hit.schedule(), _ -> true);
    dropping.drop();
    var needed = dropping.schedule();
    if (!other.test(needed)
        || (known.contains(Causes.UNKNOWN) && known.contains(causes.of(name, needed)))) {
      return Optional.empty();
    }
    var shrinker = new Shrinker(subject, name, needed, other);
    boolean shortest = shrinker.shrink(states);
    var cause = causes.of(name, shrinker.schedule());
    if (known.contains(cause)) {
      return Optional.empty();
    }
    found.add(new Found(hit, cause, shrinker.schedule(), shortest));
    return Optional.of(found.getLast());
  }

  /// Whether the property has work allowance left. Violations from a stored corpus are always
  /// examined.
  private boolean hasCredit(Hit hit) {
    return hit.events() == 0 || spent.getOrDefault(hit.name(), 0L) < CREDIT + hit.events() / EVENTS;
  }
}
