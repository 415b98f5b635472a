package tern.ceph.fuzz;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Model;

/// A random walk of a small cluster that computes only the step that it takes. It delays some steps
/// for a long time, so that faults and other migrations overtake them. Each walk draws the actions
/// that it tends to delay. Not thread-safe.
public final class LazyWalk {
  private static final int MAX_DELAY = 400;

  /// The share of actions that a walk delays often.
  private static final double SLOW_ACTION_SHARE = 1 / 6.0;

  /// The probability that a step of such an action is delayed.
  private static final double SLOW_DELAY_CHANCE = 0.8;

  /// The attempts to find an optional step when no other step is enabled.
  private static final int LAST_ATTEMPTS = 12;

  /// The bound, exclusive, on the attempts to find an optional step before a delay is cut short.
  private static final int ATTEMPTS_DURING_DELAY = 6;

  /// One in this many attempts at a step tries a variant of it.
  private static final int VARIANT_ODDS = 4;

  // The probabilities of trying a fault that has been drawn.
  private static final double FAULT_WITHOUT_IMPORT = 0.04;
  private static final double FAULT_DURING_IMPORT = 0.5;
  private static final double FAULT_DURING_IMPORT_AND_RECOVERY = 0.125;

  /// The most crashes that a walk aims, each of one or more ranks.
  private static final int AIMED_CRASHES = 2;

  /// The share of aimed walks that put off the journal entries for which nobody waits.
  private static final double LAZY_JOURNAL_SHARE = 0.6;

  private static final Set<Kind> FAULTS =
      EnumSet.of(Kind.FAILURES, Kind.STOPS, Kind.ERRORS, Kind.GONE, Kind.UNMOUNTS, Kind.BLACKLISTS);

  /// The budgets from which an optional step is drawn. Exports are the most frequent.
  private static final List<Kind> OPTIONAL =
      Vector.of(Kind.values())
          .removeAll(List.of(Kind.STANDBYS, Kind.DRAINS))
          .appendAll(Vector.fill(3, Kind.EXPORTS))
          .toJavaList();

  /// The steps of one action from one source, which are delayed together.
  private record DelayGroup(StepSource source, Class<?> action) {}

  private record Delayed(DelayGroup group, Event event, int until) {}

  private final Model model;
  private final SplittableRandom random;

  /// The sources that may have an enabled step.
  private final List<StepSource> awake;

  /// The sources that are known to have no enabled step.
  private final List<StepSource> asleep = new ArrayList<>();

  private final List<Event> events = new ArrayList<>();

  /// For each delayed group, the length that the walk must have before the group's next step.
  private final Map<DelayGroup, Integer> delays = new HashMap<>();

  /// For each action, the probability that a step of it is delayed.
  private final Map<Class<?>, Double> delayChances = new HashMap<>();

  /// The budgets whose steps have all been tried in the current state.
  private final Set<Kind> tried = EnumSet.noneOf(Kind.class);

  private final double usualDelayChance;
  private final double optionalChance;
  private final @Nullable CrashAim aim;
  private int crashesToAim;

  /// The ranks that have yet to halt in an aimed crash.
  private TreeSet<Rank> victims = TreeSet.empty();

  private List<Kind> affordableKinds;
  private Cluster state;
  private boolean alive;

  /// Creates a walk that begins in `start`.
  public LazyWalk(Model model, Cluster start, SplittableRandom random) {
    this(model, start, random, /* aim= */ null);
  }

  /// Creates a walk that begins in `start`.
  ///
  /// @param aim chooses all crashes of the walk, or null to leave them to chance
  public LazyWalk(Model model, Cluster start, SplittableRandom random, @Nullable CrashAim aim) {
    this.model = model;
    this.aim = aim;
    this.state = start;
    this.affordableKinds = affordable(start.budget());
    this.alive = start.isAlive();
    this.random = random;
    this.awake = StepSource.all(start);
    // Both probabilities are log-uniform over one order of magnitude.
    this.usualDelayChance = 0.02 * Math.pow(10, random.nextDouble());
    // An aimed walk has few exports, and lets most of them get far before the next.
    this.optionalChance = (aim == null ? 0.05 : 0.005) * Math.pow(10, random.nextDouble());
    if (aim != null) {
      aim.countWalk();
      crashesToAim = 1 + random.nextInt(AIMED_CRASHES);
      if (random.nextDouble() < LAZY_JOURNAL_SHARE) {
        delayChances.put(Event.JournalSafe.class, 1.0);
      }
    }
  }

  public Cluster state() {
    return state;
  }

  /// Whether no assertion has failed.
  public boolean isAlive() {
    return alive;
  }

  /// Returns the steps taken so far.
  public List<Event> events() {
    return Collections.unmodifiableList(events);
  }

  /// Takes a step of any kind. Returns false instead if the cluster is at rest, so that only
  /// [#takeOptional] can continue the walk.
  public boolean takeAny() {
    if (tryAimedCrash() || (random.nextDouble() < optionalChance && tryOptional())) {
      return true;
    }
    var delayed = new ArrayList<Delayed>();
    int i = 0;
    while (i < awake.size()) {
      var source = drawSource(i);
      int delayedBefore = delayed.size();
      if (tryInTurn(source.events(state).asJava(), event -> takeOrDelay(source, event, delayed))) {
        return true;
      }
      boolean hasDelayedStep = delayed.size() > delayedBefore;
      if (!hasDelayedStep) {
        asleep.add(awake.remove(i));
      } else {
        i++;
      }
    }
    return takeAfterDelay(delayed);
  }

  /// Takes a weakly fair step, and delays none. Returns false if the cluster is at rest.
  public boolean takeFair() {
    for (int i = 0; i < awake.size(); i++) {
      if (tryInTurn(drawSource(i).events(state).asJava(), it -> state.isOwed(it) && take(it))) {
        return true;
      }
    }
    return false;
  }

  /// Takes an optional step. Returns false if several attempts find none.
  public boolean takeOptional() {
    return tryOptionalRepeatedly(LAST_ATTEMPTS);
  }

  /// Takes the step if it is enabled, and returns whether it was.
  public boolean take(Event event) {
    if (alive && state.applyAlive(model, event) instanceof Cluster.Outcome.Happened(var next)) {
      if (!next.budget().equals(state.budget())) {
        affordableKinds = affordable(next.budget());
      }
      tried.clear();
      wakeSources(event, next);
      state = next;
      events.add(event);
      alive = next.assertionAt(event) == null;
      return true;
    }
    return false;
  }

  /// Moves the sleeping sources that a step may have enabled back to `awake`.
  private void wakeSources(Event event, Cluster next) {
    if (event instanceof Event.AtRank at && isLocal(at, next)) {
      for (var sleepers = asleep.iterator(); sleepers.hasNext(); ) {
        var source = sleepers.next();
        if (source.dependsOn(at.r())) {
          sleepers.remove();
          awake.add(source);
        }
      }
    } else {
      awake.addAll(asleep);
      asleep.clear();
    }
  }

  /// Whether a rank's step can have enabled only the sources that depend on that rank.
  private boolean isLocal(Event.AtRank event, Cluster next) {
    return !(event instanceof Event.Seeing)
        && !next.mds().get(event.r()).get().halted()
        && next.monitor().equals(state.monitor());
  }

  /// Returns a random one of the awake sources from index `i` on, and moves it to that index.
  private StepSource drawSource(int i) {
    Collections.swap(awake, i, random.nextInt(i, awake.size()));
    return awake.get(i);
  }

  /// Tries the events in turn, from a random one on, and returns whether an attempt succeeded.
  private boolean tryInTurn(List<? extends Event> all, Predicate<Event> attempt) {
    int first = all.size() < 2 ? 0 : random.nextInt(all.size());
    for (int i = 0; i < all.size(); i++) {
      if (attempt.test(all.get((first + i) % all.size()))) {
        return true;
      }
    }
    return false;
  }

  /// Tries to take a step, and returns whether it did. If the step is delayed, adds it to `delayed`
  /// instead.
  private boolean takeOrDelay(StepSource source, Event event, List<Delayed> delayed) {
    var group = new DelayGroup(source, event.getClass());
    int until = drawEndOfDelay(group);
    if (until > events.size()) {
      delayed.add(new Delayed(group, event, until));
      return false;
    }
    return takeOrVary(event);
  }

  /// Draws whether a group that is not delayed begins a delay. Returns the length that the walk
  /// must have before the group's next step.
  private int drawEndOfDelay(DelayGroup group) {
    int until = delays.getOrDefault(group, 0);
    double chance =
        delayChances.computeIfAbsent(
            group.action(),
            _ -> random.nextDouble() < SLOW_ACTION_SHARE ? SLOW_DELAY_CHANCE : usualDelayChance);
    if (until <= events.size() && random.nextDouble() < chance) {
      until = events.size() + 1 + (int) Math.pow(MAX_DELAY, random.nextDouble());
      delays.put(group, until);
    }
    return until;
  }

  /// Continues when only delayed steps may be enabled: with another fault or export, or else with
  /// the step whose delay ends first.
  private boolean takeAfterDelay(List<Delayed> delayed) {
    if (!delayed.isEmpty() && tryOptionalRepeatedly(random.nextInt(ATTEMPTS_DURING_DELAY))) {
      return true;
    }
    delayed.sort(Comparator.comparingInt(Delayed::until));
    for (var next : delayed) {
      if (takeOrVary(next.event())) {
        delays.remove(next.group());
        return true;
      }
    }
    return false;
  }

  /// Tries a source's step. Usually takes it only if it is weakly fair. One time in
  /// [#VARIANT_ODDS], prefers its variant that spends a trim, and accepts an optional step.
  private boolean takeOrVary(Event event) {
    if (random.nextInt(VARIANT_ODDS) > 0) {
      return state.isOwed(event) && take(event);
    }
    return Enabled.andTrim(event).exists(this::take) || take(event);
  }

  /// Halts the next rank of an aimed crash, if one is under way or the aim begins one.
  private boolean tryAimedCrash() {
    if (aim != null && victims.isEmpty() && crashesToAim > 0) {
      victims = aim.victims(model.rules().tree(), state, random);
      crashesToAim -= victims.isEmpty() ? 0 : 1;
    }
    if (victims.isEmpty()) {
      return false;
    }
    var victim = victims.toVector().get(random.nextInt(victims.size()));
    victims = victims.remove(victim);
    return take(new Event.Halt(victim));
  }

  private boolean tryOptionalRepeatedly(int attempts) {
    for (int i = 0; i < attempts; i++) {
      if (tryOptional()) {
        return true;
      }
    }
    return false;
  }

  /// Draws a budget that is not used up, and tries the steps that it allows or that need none.
  private boolean tryOptional() {
    var allowed = affordableKinds.get(random.nextInt(affordableKinds.size()));
    if (tried.contains(allowed)
        || (allowed == Kind.FAILURES && aim != null)
        || (FAULTS.contains(allowed) && random.nextDouble() > faultChance())) {
      return false;
    }
    tried.add(allowed);
    var candidates = optionalEvents(Budget.NONE.with(allowed, 1));
    return tryInTurn(candidates, it -> !state.isOwed(it) && take(it));
  }

  /// Returns the budgets that are not used up. If all are, returns one that no optional step needs.
  private static List<Kind> affordable(Budget budget) {
    var kinds = OPTIONAL.stream().filter(budget::affords).toList();
    return kinds.isEmpty() ? List.of(Kind.DRAINS) : kinds;
  }

  /// Returns the probability of trying a fault, which is highest while an import is undecided.
  /// Otherwise all faults would come before the first migration.
  private double faultChance() {
    if (state.mds().valuesIterator().forAll(m -> m.durableImports().isEmpty())) {
      return FAULT_WITHOUT_IMPORT;
    }
    return state.isWhole() ? FAULT_DURING_IMPORT : FAULT_DURING_IMPORT_AND_RECOVERY;
  }

  /// Returns the candidates for an optional step under the budget `only`. Some may be disabled.
  private List<Event> optionalEvents(Budget only) {
    var all = new ArrayList<Event>();
    if (only.failures() + only.stops() + only.restarts() + only.lapses() + only.epochs() > 0) {
      Enabled.monitor(state.monitor(), state.instances(), only).forEach(all::add);
    }
    Enabled.clients(model.rules(), state.withBudget(only)).forEach(all::add);
    for (var m : state.mds().values()) {
      if (only.exports() == 0 || !m.map().isDegraded()) { // saves trying every export
        Enabled.environment(model.rules(), m, only).forEach(all::add);
      }
      Enabled.halt(m, state.monitor().map().stateOf(m.rank()), only).forEach(all::add);
    }
    return all;
  }
}
