package tern.checker.ceph.fuzz;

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
import tern.kernel.Event;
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

  /// The share of actions that a walk delays often, and the probability of such a delay.
  private static final double SLOW_ACTIONS = 1 / 6.0;

  private static final double OFTEN = 0.8;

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

  private static final Set<Kind> FAULTS =
      EnumSet.of(Kind.FAILURES, Kind.STOPS, Kind.ERRORS, Kind.GONE, Kind.UNMOUNTS, Kind.BLACKLISTS);

  /// The budgets from which an optional step is drawn. Exports are the most frequent.
  private static final List<Kind> OPTIONAL =
      Vector.of(Kind.values())
          .removeAll(List.of(Kind.STANDBYS, Kind.DRAINS))
          .appendAll(Vector.fill(3, Kind.EXPORTS))
          .toJavaList();

  /// The steps of one action from one source, which are delayed together.
  private record Lane(StepSource source, Class<?> action) {}

  private record Delayed(Lane lane, Event event, int until) {}

  private final Model model;
  private final SplittableRandom random;

  /// The sources that may have an enabled step, and those that are known to have none.
  private final List<StepSource> sources;

  private final List<StepSource> idle = new ArrayList<>();
  private final List<Event> events = new ArrayList<>();
  private final Map<Lane, Integer> delays = new HashMap<>();
  private final Map<Class<?>, Double> delayChances = new HashMap<>();

  /// The budgets whose steps have all been tried in the current state.
  private final Set<Kind> tried = EnumSet.noneOf(Kind.class);

  private final double usualDelayChance;
  private final double optionalChance;
  private List<Kind> kinds;
  private Cluster state;
  private boolean alive;

  /// Creates a walk that begins in `start`.
  public LazyWalk(Model model, Cluster start, SplittableRandom random) {
    this.model = model;
    this.state = start;
    this.kinds = affordable(start.budget());
    this.alive = start.isAlive();
    this.random = random;
    this.sources = StepSource.all(start);
    // Both probabilities are log-uniform over one order of magnitude.
    this.usualDelayChance = 0.02 * Math.pow(10, random.nextDouble());
    this.optionalChance = 0.05 * Math.pow(10, random.nextDouble());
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
    if (random.nextDouble() < optionalChance && tryOptional()) {
      return true;
    }
    var delayed = new ArrayList<Delayed>();
    int i = 0;
    while (i < sources.size()) {
      var source = drawSource(i);
      int before = delayed.size();
      if (offer(source.events(state).asJava(), event -> takeOrDelay(source, event, delayed))) {
        return true;
      } else if (delayed.size() == before) {
        idle.add(sources.remove(i));
      } else {
        i++;
      }
    }
    return takeAfterDelay(delayed);
  }

  /// Takes a weakly fair step, and delays none. Returns false if the cluster is at rest.
  public boolean takeFair() {
    for (int i = 0; i < sources.size(); i++) {
      if (offer(drawSource(i).events(state).asJava(), it -> state.isOwed(it) && take(it))) {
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
      kinds = next.budget().equals(state.budget()) ? kinds : affordable(next.budget());
      tried.clear();
      wakeSources(event, next);
      state = next;
      events.add(event);
      alive = next.assertionAt(event) == null;
      return true;
    }
    return false;
  }

  /// Moves the idle sources that a step may have enabled back to `sources`.
  private void wakeSources(Event event, Cluster next) {
    if (event instanceof Event.AtRank at
        && !(event instanceof Event.Seeing)
        && !next.mds().get(at.r()).get().halted()
        && next.monitor().equals(state.monitor())) {
      idle.removeIf(source -> source.dependsOn(at.r()) && sources.add(source));
    } else {
      sources.addAll(idle);
      idle.clear();
    }
  }

  /// Returns a random one of the sources from index `i` on, and moves it to that index.
  private StepSource drawSource(int i) {
    Collections.swap(sources, i, random.nextInt(i, sources.size()));
    return sources.get(i);
  }

  /// Offers the events to `attempt`, from a random one on, until it returns true.
  private boolean offer(List<? extends Event> all, Predicate<Event> attempt) {
    int first = all.size() < 2 ? 0 : random.nextInt(all.size());
    for (int i = 0; i < all.size(); i++) {
      if (attempt.test(all.get((first + i) % all.size()))) {
        return true;
      }
    }
    return false;
  }

  private boolean takeOrDelay(StepSource source, Event event, List<Delayed> delayed) {
    var lane = new Lane(source, event.getClass());
    int until = delayOf(lane);
    if (until > events.size()) {
      delayed.add(new Delayed(lane, event, until));
      return false;
    }
    return takeOrVary(event);
  }

  /// Returns the length that the walk must have before the lane's next step. May begin a delay.
  private int delayOf(Lane lane) {
    int until = delays.getOrDefault(lane, 0);
    double chance =
        delayChances.computeIfAbsent(
            lane.action(), _ -> random.nextDouble() < SLOW_ACTIONS ? OFTEN : usualDelayChance);
    if (until <= events.size() && random.nextDouble() < chance) {
      until = events.size() + 1 + (int) Math.pow(MAX_DELAY, random.nextDouble());
      delays.put(lane, until);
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
        delays.remove(next.lane());
        return true;
      }
    }
    return false;
  }

  /// Takes a fair step, or sometimes its form that also trims the cache. A source's optional steps
  /// are taken equally seldom.
  private boolean takeOrVary(Event event) {
    if (random.nextInt(VARIANT_ODDS) > 0) {
      return state.isOwed(event) && take(event);
    }
    return Enabled.andTrim(event).exists(this::take) || take(event);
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
    var allowed = kinds.get(random.nextInt(kinds.size()));
    if (tried.contains(allowed)
        || (FAULTS.contains(allowed) && random.nextDouble() > faultChance())) {
      return false;
    }
    tried.add(allowed);
    return offer(optionalEvents(Budget.NONE.with(allowed, 1)), it -> !state.isOwed(it) && take(it));
  }

  /// Returns the budgets that are not used up. If all are, returns one that no optional step needs.
  private static List<Kind> affordable(Budget budget) {
    var kinds = OPTIONAL.stream().filter(budget::affords).toList();
    return kinds.isEmpty() ? List.of(Kind.DRAINS) : kinds;
  }

  /// Favours the time in which an import is undecided. Otherwise all faults would come before the
  /// first migration.
  private double faultChance() {
    if (state.mds().forAll(m -> m._2.durableImports().isEmpty())) {
      return FAULT_WITHOUT_IMPORT;
    }
    return state.isWhole() ? FAULT_DURING_IMPORT : FAULT_DURING_IMPORT_AND_RECOVERY;
  }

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
