package tern.ceph.fuzz.generated;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import tern.ceph.model.claims.Established;
import tern.engine.fuzz.CampaignSettings;
import tern.engine.text.Text;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;

/// Runs random walks of a large cluster. Each walk injects faults and external events for the
/// planned number of steps. It then continues without them until the cluster is quiescent.
public final class LargeFuzz {
  /// The default number of steps of a walk.
  public static final int STEPS = 250_000;

  /// The default interval between two checks of the invariants at a rank, counted in that rank's
  /// steps.
  public static final int CHECK_EVERY = 500;

  /// The largest number of directories in a cluster that is checked as a whole after every walk.
  private static final int SMALL = 2_000;

  /// The steps between two checks of a larger cluster as a whole, for each of its directories. It
  /// keeps these checks to a small part of the run.
  private static final long STEPS_PER_DIRECTORY = 20;

  /// The interval at which a walk asks whether to stop, in steps.
  private static final int BATCH = 256;

  private final Model model;
  private final Cluster initial;
  private final CampaignSettings settings;
  private final int checkEvery;
  private final SliceChecker checker;
  private final Map<String, List<Event>> violations = new LinkedHashMap<>();
  private List<Event> walk = new ArrayList<>();
  private Cluster last;
  private Ended longest;
  private long events;
  private int walks;
  private long changeChecks;

  /// The numbers of the walks whose last state has been checked as a whole.
  private final BitSet wholeChecks = new BitSet();

  /// A walk that has ended in the state `last`.
  private record Ended(int number, List<Event> events, Cluster last) {}

  /// Creates a fuzzer.
  ///
  /// @param checkEvery the number of steps that a rank takes between two checks of its invariants;
  ///   0 to check only assertions
  public LargeFuzz(Model model, Cluster initial, CampaignSettings settings, int checkEvery) {
    this.model = model;
    this.initial = initial;
    this.last = initial;
    this.longest = new Ended(/* number= */ 0, List.of(), initial);
    this.settings = settings;
    this.checkEvery = checkEvery;
    this.checker = new SliceChecker(model, name -> violations.put(name, List.copyOf(walk)));
  }

  /// Runs random walks until the planned number of events or time limit is reached, or the caller
  /// stops them.
  ///
  /// @param stop polled periodically; returns true to stop
  public void run(BooleanSupplier stop) {
    var random = new SplittableRandom(settings.seed());
    var workload = new Workload(model);
    var isOverdue = settings.clock();
    int directories = model.shape().parent().size();
    long interval = directories <= SMALL ? 0 : STEPS_PER_DIRECTORY * directories;
    long nextWholeCheck = interval;
    while (runWalk(
        new Runner(model, workload, initial, random.split(), this::recordAbort),
        () -> stop.getAsBoolean() || isOverdue.getAsBoolean())) {
      if (events >= nextWholeCheck) {
        checkWhole();
        nextWholeCheck = events + interval;
      }
    }
  }

  /// Checks the whole cluster in the state that the latest walk has reached.
  public void checkWhole() {
    checkWhole(new Ended(walks, walk, last));
  }

  /// Checks the whole cluster at the end of the walk that [#longest] returns. Call this last.
  public void checkLongest() {
    checkWhole(longest);
  }

  /// Checks every invariant in the last state of a walk, unless this fuzzer checks only assertions.
  private void checkWhole(Ended ended) {
    if (checkEvery > 0 && ended.number() > 0 && !wholeChecks.get(ended.number())) {
      wholeChecks.set(ended.number());
      walk = ended.events(); // a violation records this walk
      checker.checkWhole(ended.last());
    }
  }

  /// Returns `start` with the properties that the walks so far have sampled, and how often.
  public Established sampled(Established start) {
    var result = start;
    for (var property : Invariants.mustHold()) {
      var places = String.join(", and ", places(property));
      result = result.sampled(it -> it.equals(property.name()) && !places.isEmpty(), places);
    }
    return result.sampled(Established.NO_ASSERTION::equals, "at every step");
  }

  /// Returns a phrase for each kind of place at which a property has been checked.
  private List<String> places(Property property) {
    var places = new ArrayList<String>();
    if (changeChecks > 0 && SliceChecker.checksChanges(property)) {
      places.add(Text.count(changeChecks, "time") + " on the directories that a rank had changed");
    }
    if (!wholeChecks.isEmpty() && property.kind() == Property.Kind.INV) {
      int checked = wholeChecks.cardinality();
      places.add(Text.format("at the end of %,d of %s", checked, Text.count(walks, "walk")));
    }
    return places;
  }

  /// Runs one walk, and returns whether another should follow.
  private boolean runWalk(Runner runner, BooleanSupplier stop) {
    walks++;
    walk = new ArrayList<>();
    last = initial;
    var checked = initial.mds().values().toJavaList();
    var steps = new int[checked.size()];
    boolean stopped = false;
    // Limit the length, since a rank that retries forever keeps the cluster from becoming
    // quiescent.
    while (events < settings.events() && walk.size() < (long) settings.steps() + STEPS) {
      stopped = stopped || (events % BATCH == 0 && stop.getAsBoolean());
      var event = runner.step(!stopped && walk.size() < settings.steps());
      if (event == null) {
        if (checkEvery > 0) {
          checker.checkAtRest(last);
        }
        break;
      }
      events++;
      walk.add(event);
      var before = last;
      last = runner.cluster();
      if (checkEvery > 0
          && event instanceof Event.AtRank at
          && ++steps[at.r().number()] % checkEvery == 0) {
        var lastChecked = checked.set(at.r().number(), last.mds().get(at.r()).get());
        checker.checkChanges(lastChecked, before, last);
        changeChecks++;
      }
    }
    longest = walk.size() > longest.events().size() ? new Ended(walks, walk, last) : longest;
    return !stopped && !walk.isEmpty() && events < settings.events() && !stop.getAsBoolean();
  }

  private void recordAbort(Event event, Assertion assertion) {
    violations.computeIfAbsent(
        assertion.toString(), _ -> Stream.concat(walk.stream(), Stream.of(event)).toList());
  }

  /// Returns the first walk that violated each assertion or property, in order of discovery.
  public Map<String, List<Event>> violations() {
    return Collections.unmodifiableMap(violations);
  }

  public List<Event> longest() {
    return longest.events();
  }

  public long events() {
    return events;
  }

  public int walks() {
    return walks;
  }
}
