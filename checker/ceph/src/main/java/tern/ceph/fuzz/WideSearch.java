package tern.ceph.fuzz;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import tern.ceph.trace.describe.Actions;
import tern.engine.shrink.Cut;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Check;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.kernel.invariant.QuietInvariants;

/// Looks for violations of one model with a few [LazyWalk]s. It checks assertions at every step,
/// but properties only at intervals and at rest, so it can miss a violation that soon passes.
/// Action properties are also checked whenever a step changes the subtrees of a durable journal.
public final class WideSearch {
  /// The interval at which properties are checked, in steps.
  public static final int CHECK_EVERY = 32;

  /// The name of the violation in which fair steps go on without end.
  public static final String ENDLESS = "EndlessWalk";

  /// The number of consecutive fair steps that make a walk endless.
  public static final int ENDLESS_AFTER_STEPS = 2_000;

  /// The number of endless steps that a shrunk trace shows.
  private static final int SHOWN_ENDLESS_STEPS = 40;

  private static final Vector<Property> INVARIANTS = ofKind(Property.Kind.INV);

  /// The invariants that can be violated while a migration or recovery is in progress.
  private static final Vector<Property> INVARIANTS_WHILE_BUSY =
      INVARIANTS.filter(it ->
          it.check() instanceof Check.OfRank
              || it.check() instanceof Check.OfRanks
              || it.check() instanceof Check.OfEach
              || it.check() instanceof Check.OfClient);

  private static final Vector<Property> ACTION_PROPERTIES = ofKind(Property.Kind.PROP);

  private final Model model;
  private final Cluster start;
  private final SplittableRandom random;
  private final Map<String, Violation> violations = new LinkedHashMap<>();
  private @Nullable CrashAim aim;
  private Vector<Event> opening = Vector.empty();
  private long stepsLeft;
  private long steps;
  private int walks;

  /// A violated property or failed assertion, with the steps that lead to it from the start.
  public record Violation(String name, List<Event> events) {
    /// Returns the steps under the fuzzer's names.
    public List<String> schedule() {
      return events.stream().map(event -> Actions.call(event).toString()).toList();
    }
  }

  /// Prepares walks that begin in `start`, and take at most `limit` steps together.
  public WideSearch(Model model, Cluster start, long seed, long limit) {
    this.model = model;
    this.start = start;
    this.random = new SplittableRandom(seed);
    this.stepsLeft = limit;
  }

  private static Vector<Property> ofKind(Property.Kind kind) {
    return Invariants.mustHold().filter(it -> it.kind() == kind);
  }

  /// Lets `next` choose the crashes of all further walks.
  public WideSearch aimedBy(CrashAim next) {
    aim = next;
    return this;
  }

  /// Lets all further walks begin with those of the given steps that are enabled.
  public WideSearch openingWith(Vector<Event> steps) {
    opening = steps;
    return this;
  }

  /// Takes `count` walks. After `length` steps, a walk takes only fair steps until it is at rest.
  public WideSearch walk(int count, int length) {
    for (int i = 0; i < count && stepsLeft > 0; i++) {
      var walk = new LazyWalk(model, start, random.split(), aim);
      opening.forEach(walk::take);
      boolean endedAtRest = takeAnySteps(walk, length);
      if (!endedAtRest) {
        settle(walk);
      }
      walks++;
    }
    return this;
  }

  /// Returns the first violation of each property or assertion.
  public List<Violation> violations() {
    return List.copyOf(violations.values());
  }

  public long steps() {
    return steps;
  }

  public int walks() {
    return walks;
  }

  /// Takes steps of any kind, and returns whether the walk has ended at rest.
  private boolean takeAnySteps(LazyWalk walk, int length) {
    while (canContinue(walk) && walk.events().size() < length) {
      var before = walk.state();
      if (!walk.takeAny()) {
        check(INVARIANTS, walk);
        if (!walk.takeOptional()) {
          return true;
        }
      }
      countAndCheckStep(walk, before);
    }
    return false;
  }

  /// Takes fair steps until the cluster is at rest, or the walk counts as endless.
  private void settle(LazyWalk walk) {
    for (int taken = 1; canContinue(walk); taken++) {
      var before = walk.state();
      if (!walk.takeFair()) {
        check(INVARIANTS, walk);
        return;
      }
      countAndCheckStep(walk, before);
      if (taken == ENDLESS_AFTER_STEPS) {
        report(ENDLESS, walk.events());
        return;
      }
    }
  }

  private boolean canContinue(LazyWalk walk) {
    return stepsLeft > 0 && walk.isAlive();
  }

  private void countAndCheckStep(LazyWalk walk, Cluster before) {
    steps++;
    stepsLeft--;
    var after = walk.state();
    var event = walk.events().getLast();
    var assertion = after.assertionAt(event);
    if (assertion != null) {
      report(assertion.toString(), walk.events());
      return;
    }
    boolean due = walk.events().size() % CHECK_EVERY == 0;
    if (due) {
      check(QuietInvariants.isQuiet(after) ? INVARIANTS : INVARIANTS_WHILE_BUSY, walk);
    }
    if (due || changesJournal(event, before, after)) {
      ACTION_PROPERTIES
          .reject(it -> it.allows(model, before, after))
          .forEach(it -> report(it.name(), walk.events()));
    }
  }

  private static boolean changesJournal(Event event, Cluster before, Cluster after) {
    return event instanceof Event.AtRank at
        && !mdsOf(before, at).durable().equals(mdsOf(after, at).durable());
  }

  private static Mds mdsOf(Cluster cluster, Event.AtRank event) {
    return cluster.mds().get(event.r()).get();
  }

  private void check(Vector<Property> invariants, LazyWalk walk) {
    invariants
        .reject(it -> it.holds(model, walk.state()))
        .forEach(it -> report(it.name(), walk.events()));
  }

  private void report(String name, List<Event> events) {
    violations.computeIfAbsent(name, _ -> new Violation(name, List.copyOf(events)));
  }

  /// Shortens an endless walk of a model to the steps after which the cluster cannot come to rest,
  /// followed by the first of the endless steps.
  public static Violation shrinkEndless(Model model, Violation endless) {
    var needed = new ArrayList<>(endless.events());
    Cut.minimise(
        needed::size,
        cut -> {
          var walk = replayAndContinue(model, cut.apply(needed), ENDLESS_AFTER_STEPS);
          boolean stillEndless = walk.takeFair();
          if (stillEndless) {
            needed.subList(cut.from(), cut.to()).clear();
          }
        });
    return new Violation(ENDLESS, replayAndContinue(model, needed, SHOWN_ENDLESS_STEPS).events());
  }

  /// Takes those of `events` that are enabled, and then up to `fair` fair steps.
  private static LazyWalk replayAndContinue(Model model, List<Event> events, int fair) {
    var walk = new LazyWalk(model, Cluster.initial(model), new SplittableRandom(0));
    events.forEach(walk::take);
    int taken = 0;
    while (taken < fair && walk.takeFair()) {
      taken++;
    }
    return walk;
  }
}
