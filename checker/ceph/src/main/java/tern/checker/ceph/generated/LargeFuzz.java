package tern.checker.ceph.generated;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import tern.checker.engine.fuzz.CampaignSettings;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Runs random walks of a large cluster. Each walk injects faults and external events for the
/// planned number of steps. It then continues without them until the cluster is quiescent.
public final class LargeFuzz {
  /// The default number of steps of a walk.
  public static final int STEPS = 250_000;

  /// The default interval between two checks of the invariants at a rank, counted in that rank's
  /// steps.
  public static final int CHECK_EVERY = 500;

  /// The interval between two checks of the whole cluster, in steps.
  private static final long WHOLE_EVERY = 5_000_000;

  /// The interval at which a walk asks whether to stop, in steps.
  private static final int BATCH = 256;

  private final Model model;
  private final Cluster initial;
  private final CampaignSettings settings;
  private final int checkEvery;
  private final SliceChecker checker;
  private final Map<String, List<Event>> violations = new LinkedHashMap<>();
  private List<Event> walk = new ArrayList<>();
  private List<Event> longest = List.of();
  private Cluster last;
  private long events;
  private int walks;

  /// Creates a fuzzer.
  ///
  /// @param checkEvery the number of steps that a rank takes between two checks of its invariants;
  ///   0 to check only assertions
  public LargeFuzz(Model model, Cluster initial, CampaignSettings settings, int checkEvery) {
    this.model = model;
    this.initial = initial;
    this.last = initial;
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
    long nextWholeCheck = WHOLE_EVERY;
    while (runWalk(
        new Runner(model, workload, initial, random.split(), this::recordAbort),
        () -> stop.getAsBoolean() || isOverdue.getAsBoolean())) {
      if (events >= nextWholeCheck) {
        checkWhole();
        nextWholeCheck = events + WHOLE_EVERY;
      }
    }
  }

  /// Checks every property on the whole cluster, in the state that the latest walk has reached.
  /// Does nothing if this fuzzer checks only assertions.
  public void checkWhole() {
    if (checkEvery > 0) {
      checker.checkWhole(last);
    }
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
      }
    }
    longest = walk.size() > longest.size() ? walk : longest;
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
    return longest;
  }

  public long events() {
    return events;
  }

  public int walks() {
    return walks;
  }
}
