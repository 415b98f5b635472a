package tern.checker.engine.fuzz;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tern.checker.engine.Subject;

/// Turns hits into one reduced violation for each property and cause.
public final class Triage {
  /// Hits are plenty, and finding a cause is slow. A property begins with this credit, and earns
  /// one for each [#EVENTS]; a look at a hit takes one, and a reduction [#REDUCTION].
  private static final int CREDIT = 100;

  private static final int EVENTS = 1_000;
  private static final int REDUCTION = 20;

  private final Subject subject;
  private final Causes causes;
  private final int states;
  private final List<Found> found = new ArrayList<>();
  private final Map<String, Long> spent = new HashMap<>();

  /// One that knows no violation yet.
  ///
  /// @param states see [Shrinker#shrink]
  public Triage(Subject subject, Causes causes, int states) {
    this.subject = subject;
    this.causes = causes;
    this.states = states;
  }

  /// The violations, in the order in which they were found.
  public List<Found> found() {
    return List.copyOf(found);
  }

  /// Looks at a hit; returns it reduced if it is new.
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
    // Steps are dropped whatever the cause: kept only to evade a known one, they would feign a new
    // one.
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

  /// What a corpus brings is always looked at.
  private boolean hasCredit(Hit hit) {
    return hit.events() == 0 || spent.getOrDefault(hit.name(), 0L) < CREDIT + hit.events() / EVENTS;
  }
}
