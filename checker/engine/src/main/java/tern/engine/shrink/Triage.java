package tern.engine.shrink;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tern.engine.system.Subject;
import tern.engine.usercode.ThrowSite;
import tern.engine.walk.Walker;
import tern.engine.walk.WalkerView;

/// Deduplicates the fuzzer's violations, and keeps one shrunk schedule for each property and cause.
public final class Triage {
  /// The initial allowance of work for examining the violations of one property. The work is
  /// limited because violations are frequent and finding their cause is slow. Examining a violation
  /// costs one unit, and shrinking it costs [#SHRINKING_COST] units. The allowance grows by one
  /// unit for every [#EVENTS_PER_CREDIT] steps of the fuzzer.
  private static final int INITIAL_CREDIT = 100;

  private static final int EVENTS_PER_CREDIT = 1_000;
  private static final int SHRINKING_COST = 20;

  private final Subject subject;
  private final Causes causes;
  private final int maxStates;
  private long maxWork = WorkLimit.NONE;
  private final List<ShrunkViolation> found = new ArrayList<>();

  /// The units of work that have been spent on each property.
  private final Map<String, Long> spent = new HashMap<>();

  /// Creates an instance with an empty list of violations.
  ///
  /// @param maxStates the maximum number of states that each search for a shorter schedule may
  ///   visit; see [Shrinker#shrink]
  public Triage(Subject subject, Causes causes, int maxStates) {
    this.subject = subject;
    this.causes = causes;
    this.maxStates = maxStates;
  }

  /// Makes each phase of shrinking end once it has listed `maxWork` steps in new states.
  public Triage within(long maxWork) {
    this.maxWork = maxWork;
    return this;
  }

  /// Returns the distinct violations, each with its shrunk schedule, in the order in which they
  /// were found.
  public List<ShrunkViolation> found() {
    return List.copyOf(found);
  }

  /// Examines a violation. Returns its shrunk form if no earlier violation had the same property
  /// and cause, or else empty.
  public Optional<ShrunkViolation> add(RawViolation violation) {
    try {
      return examine(violation);
    } finally {
      subject.end();
    }
  }

  /// Like [#add], but neither shrinks the schedule nor looks for its cause.
  public Optional<ShrunkViolation> addUnshrunk(RawViolation violation) {
    return isKnown(violation)
        ? Optional.empty()
        : keep(violation, Causes.UNKNOWN, violation.schedule(), /* shortest= */ false);
  }

  private boolean isKnown(RawViolation violation) {
    return found.stream().anyMatch(it -> it.raw().name().equals(violation.name()));
  }

  /// Whether [#add] would examine a violation.
  public boolean mayBeNew(RawViolation violation) {
    return !isKnown(violation) || (!causes.equals(Causes.NONE) && hasCredit(violation));
  }

  private Optional<ShrunkViolation> examine(RawViolation violation) {
    var name = violation.name();
    var knownCauses =
        found.stream()
            .filter(it -> it.raw().name().equals(name))
            .map(ShrunkViolation::cause)
            .toList();
    if (!mayBeNew(violation)) {
      return Optional.empty();
    }
    Predicate<List<String>> avoidsKnownCauses =
        schedule ->
            knownCauses.stream()
                .noneMatch(it -> !it.equals(Causes.UNKNOWN) && causes.removes(it, name, schedule));
    spent.merge(name, 1L, Long::sum);
    if (!avoidsKnownCauses.test(violation.schedule())) {
      return Optional.empty();
    }
    var earlier = overlookedException(violation);
    if (earlier.isPresent()) {
      return examine(earlier.get());
    }
    spent.merge(name, (long) SHRINKING_COST, Long::sum);
    // First shorten the schedule without regard to the violation's cause. Otherwise, steps might be
    // kept only because they avoid a known cause, and a duplicate would look like a new violation.
    var shrinker = new Shrinker(subject, name, violation.schedule(), _ -> true).within(maxWork);
    shrinker.drop();
    var needed = shrinker.schedule();
    if (!avoidsKnownCauses.test(needed)
        || (knownCauses.contains(Causes.UNKNOWN)
            && knownCauses.contains(causes.of(name, needed)))) {
      return Optional.empty();
    }
    shrinker.keepCause(avoidsKnownCauses);
    boolean shortest = shrinker.shrink(maxStates);
    var cause = causes.of(name, shrinker.schedule());
    return knownCauses.contains(cause)
        ? Optional.empty()
        : keep(violation, cause, shrinker.schedule(), shortest);
  }

  /// Returns an exception that ends the replay of a violation early. A lazy walk passes a state in
  /// which only a step that it has not listed throws.
  private Optional<RawViolation> overlookedException(RawViolation violation) {
    if (!(subject instanceof Walker<?, ?, ?, ?> walker && new WalkerView(walker).isLazy())) {
      return Optional.empty();
    }
    var taken = Shrinker.follow(subject, violation.schedule(), subject::hasFailed);
    return subject.violated().stream()
        .filter(it -> taken.size() < violation.schedule().size() && subject.exception(it) != null)
        .map(it -> new RawViolation(it, taken, violation.events(), subject.exception(it)))
        .findFirst();
  }

  private Optional<ShrunkViolation> keep(
      RawViolation violation, String cause, List<String> schedule, boolean shortest) {
    found.add(new ShrunkViolation(reportedName(violation), violation, cause, schedule, shortest));
    return Optional.of(found.getLast());
  }

  /// Returns a violation's name without the origin of its exception, unless another violation has
  /// already been reported under that name.
  private String reportedName(RawViolation violation) {
    var name = ThrowSite.without(violation.name());
    for (var earlier : found) {
      if (earlier.name().equals(name) && !earlier.raw().name().equals(violation.name())) {
        name = name.equals(violation.name()) ? name + " elsewhere" : violation.name();
      }
    }
    return name;
  }

  /// Whether `violation` may be examined without exceeding the limit on work. Each violated
  /// property has its own limit; see [#INITIAL_CREDIT]. Always true for a violation from a stored
  /// corpus.
  private boolean hasCredit(RawViolation violation) {
    return violation.isBeforeWalks()
        || spent.getOrDefault(violation.name(), 0L)
            < INITIAL_CREDIT + violation.events() / EVENTS_PER_CREDIT;
  }
}
