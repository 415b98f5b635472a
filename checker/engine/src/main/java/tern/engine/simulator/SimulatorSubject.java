package tern.engine.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Move;
import tern.engine.page.TraceFiles;
import tern.engine.report.ValueFormat;
import tern.engine.system.Subject;
import tern.engine.system.TimedSubject;
import tern.engine.trace.ReplayedRun;
import tern.harness.Property;
import tern.harness.SimulatedStep;
import tern.harness.Simulator;

/// Adapts code that runs in a [Simulator] to the fuzzer's [Subject] interface. Three steps are not
/// listed: the choice of a seed, a wait, and the calm phase. As these have too many variants to
/// list, [#find] creates one on request. The one requested last has the index after the listed
/// steps. The same holds for a step whose [delays][DelayPolicy] are no longer allowed.
public final class SimulatorSubject<S> extends MutableSubject<S> implements TimedSubject {
  private static final String CALM = "Calm";

  private static final Pattern SEED = Pattern.compile("Seed\\((0|[1-9]\\d{0,8})\\)");
  private static final Pattern WAIT = Pattern.compile("Wait\\(([1-9]\\d{0,11}) ms\\)");

  /// The number of seeds from which a walk draws. [#SEED] matches each of them.
  private static final int SEEDS = 1_000_000_000;

  /// The seed of a walk that does not begin with a `Seed` step.
  private static final int FIRST_SEED = 0;

  /// The value of `stepsPerWait` in a walk without waits.
  private static final int NEVER = 0;

  /// The value of `stepsPerWait` until a wait is first possible in the walk.
  private static final int NOT_DRAWN = -1;

  /// The values of `stepsPerWait`, of which each walk draws one. Most walks never wait, because a
  /// wait makes every timeout expire, and so hides other bugs.
  private static final int[] STEPS_PER_WAIT = {
    NEVER, NEVER, NEVER, NEVER, NEVER, NEVER, NEVER, NEVER, NEVER, 4, 16, 64
  };

  /// The [#STEPS_PER_WAIT] of a walk that is likely to run out of steps.
  private static final int[] STEPS_PER_WAIT_IF_SHORT = {NEVER, 3};

  private final Function<Simulator, S> start;
  private final CalmPhase<S> calmPhase;
  private final Map<Identity, Choice> choices = new HashMap<>();

  /// The [strand][Choice#strand] that the deliveries of each channel share.
  private final Map<Channel, Integer> strands = new HashMap<>();

  private WalkSimulator simulator = new WalkSimulator(FIRST_SEED, /* recorder= */ null, context);
  private List<EnabledStep> enabled = List.of();

  /// The steps that are possible, but not listed because of their delays, by name.
  private final Map<String, EnabledStep> disallowed = new HashMap<>();

  /// The recorder of the current walk, or null unless it is a [replay][#run].
  private @Nullable SimulatorRecorder recorder;

  /// Whether a scheduler has begun a walk on this subject.
  private boolean isSearching;

  /// The delays that listed steps may cause. Only a search follows the policy's later changes, so
  /// that two replays of the same steps list the same ones.
  private DelayPolicy.Level allowed = context.delayPolicy.allowed();

  private boolean isPastSeeding;

  /// The walk's `Seed` step, if it has one.
  private SimulatedStep.@Nullable Seed seed;

  /// The nodes that have taken `StayBusy` before any other listed step or wait.
  private final List<String> busyFromStart = new ArrayList<>();

  /// Whether the walk has had only such steps and a seed, so that it can still begin again.
  private boolean isAtStart;

  /// Whether this walk avoids `StayBusy` where other steps need the same budget.
  private boolean sparesSharedBudgets;

  /// Whether the code has asked for random numbers in any earlier walk.
  private boolean usedRandom;

  /// The number of events that the last step has executed.
  private int work;

  /// The mean number of steps between two waits in this walk, or [#NEVER], or [#NOT_DRAWN].
  private int stepsPerWait;

  /// The step that has the index after the listed ones.
  private Unlisted requested = new Unlisted(CALM, new SimulatedStep.Calm());

  /// A step that is not listed, with its name.
  private record Unlisted(String name, SimulatedStep event) {}

  private record Channel(int from, int to) {}

  /// The parts of a step that determine its [Choice].
  private record Identity(
      String verb, String from, String node, String label, int earlier, Choice.Kind kind) {
    static Identity of(EnabledStep step) {
      var from = step.from() == null ? "" : step.from().name();
      return new Identity(
          step.verb(), from, step.node().name(), step.label(), step.earlier(), step.kind());
    }
  }

  public SimulatorSubject(
      Function<Simulator, S> start,
      List<Property<S>> invariants,
      CalmPhase<S> calmPhase,
      SimulationContext context) {
    super(invariants, context);
    this.start = start;
    this.calmPhase = calmPhase;
  }

  @Override
  public void reset() {
    sparesSharedBudgets = false;
    stepsPerWait = NOT_DRAWN;
    close();
    seed = null;
    busyFromStart.clear();
    isAtStart = true;
    beginWalk();
    isPastSeeding = false;
  }

  /// Runs the factory under the walk's seed and its first `StayBusy` steps, and discards the record
  /// of any earlier start.
  private void beginWalk() {
    if (recorder != null) {
      recorder = new SimulatorRecorder();
      if (seed != null) {
        recorder.beginAtAllNodes("Seed(" + seed.seed() + ")");
      }
    }
    usedRandom |= simulator.usesRandom;
    close();
    var fresh = new WalkSimulator(seed == null ? FIRST_SEED : seed.seed(), recorder, context);
    fresh.delays.isInSearch = !isReplay;
    fresh.busyFromStart.addAll(busyFromStart);
    if (!busyFromStart.isEmpty()) {
      fresh.delays.noteDelayOfFactory();
    }
    simulator = fresh;
    begin(
        () -> start.apply(fresh),
        () -> {
          fresh.runTasks();
          fresh.timelines.clear();
          if (recorder != null) {
            recorder.recordInitialViews(fresh.nodes);
          }
          for (var node : busyFromStart) {
            fresh.enabled().stream()
                .filter(it -> it.isStayBusy() && it.node().name().equals(node))
                .forEach(fresh::take);
          }
        });
  }

  @Override
  public void take(int step) {
    isPastSeeding = true;
    work = 1;
    simulator.adoptThread();
    if (step < steps()) {
      takeListed(enabled.get(step));
      return;
    }
    if (isAvoided(step)) {
      takeListed(Objects.requireNonNull(disallowed.get(requested.name())));
      return;
    }
    context.warnings.noteSimulatorsStep();
    isAtStart = requested.event() instanceof SimulatedStep.Seed;
    switch (requested.event()) {
      case SimulatedStep.Seed it -> {
        seed = it;
        beginWalk();
      }
      case SimulatedStep.Wait(Duration time) -> advance(() -> takeWait(time));
      default -> advance(this::takeCalm);
    }
  }

  private void takeListed(EnabledStep step) {
    var node = step.node().name();
    isAtStart = isAtStart && step.isStayBusy();
    if (isAtStart) {
      busyFromStart.add(node);
    }
    if (isAtStart && simulator.startedWithTasks.contains(node)) {
      // The factory's tasks have run already. To delay them too, run the factory once more.
      beginWalk();
    } else {
      simulator.delays.note(step.delays());
      advance(() -> {
        simulator.take(step);
        testInvariants();
      });
    }
  }

  private void takeWait(Duration time) {
    if (recorder != null) {
      recorder.beginAtAllNodes(requested.name());
      recorder.note("the time passes at all nodes");
    }
    simulator.time.waitFor(time);
    if (recorder != null) {
      recorder.noteClock(simulator.time.now());
      recorder.end(simulator.nodes);
    }
    testInvariants();
  }

  private void takeCalm() {
    if (recorder != null) {
      recorder.beginAtAllNodes(CALM);
      recorder.highlight("faults end at all nodes, and fair steps follow in the order of time");
    }
    calmPhase.run(simulator, instance(), invariants, violated, () -> work++);
  }

  @Override
  void afterClose() {
    simulator.end();
  }

  @Override
  boolean isOver() {
    return simulator.isCalm();
  }

  @Override
  List<Choice> listSteps(S current) {
    enabled = simulator.enabled();
    disallowed.clear();
    allowed = isSearching ? context.delayPolicy.allowed() : allowed;
    if (allowed != DelayPolicy.Level.ALL) {
      enabled.stream()
          .filter(it -> it.delays().exceeds(allowed))
          .forEach(it -> disallowed.put(choiceOf(it).name(), it));
      enabled.removeAll(disallowed.values());
    }
    var listed = new ArrayList<Choice>(enabled.size());
    enabled.forEach(step -> listed.add(choiceOf(step)));
    return listed;
  }

  private Choice choiceOf(EnabledStep step) {
    var identity = Identity.of(step);
    var known = choices.get(identity);
    if (known == null) {
      known = newChoice(step, choices.size());
      choices.put(identity, known);
    }
    return known;
  }

  private Choice newChoice(EnabledStep step, int key) {
    int node = step.node().index;
    int from = step.from() == null ? Choice.NO_SENDER : step.from().index;
    int strand =
        step.event() instanceof SimulatedStep.Deliver
            ? strands.computeIfAbsent(new Channel(from, node), _ -> key)
            : key;
    int cost = step.budget() == null ? Move.FREE : step.budget().index;
    boolean isFair = step.due() != null;
    var name = Subject.written(step.name());
    return new Choice(name, step.action(), key, strand, node, cost, isFair, from, step.kind());
  }

  @Override
  public Choice choice(int step) {
    if (step < steps()) {
      return super.choice(step);
    }
    // No scheduler picks an unlisted step, so only its name and its action matter.
    var action = ValueFormat.ofAction(requested.event());
    return new Choice(
        requested.name(),
        action,
        /* key= */ 0,
        /* strand= */ 0,
        /* node= */ 0,
        Move.FREE,
        /* owed= */ false);
  }

  @Override
  public int find(String name) {
    if (name.equals(CALM)) {
      return mayContinue() ? request(name, new SimulatedStep.Calm()) : NO_STEP;
    }
    if (!isPastSeeding) {
      var number = SEED.matcher(name);
      if (number.matches()) {
        return request(name, new SimulatedStep.Seed(Integer.parseInt(number.group(1))));
      }
    }
    var wait = WAIT.matcher(name);
    if (wait.matches() && mayContinue()) {
      long millis = Long.parseLong(wait.group(1));
      if (millis <= simulator.time.longestWaitMillis()) {
        return request(name, new SimulatedStep.Wait(Duration.ofMillis(millis)));
      }
    }
    var delaying = disallowed.get(name);
    return delaying != null && mayContinue() ? request(name, delaying.event()) : super.find(name);
  }

  @Override
  public boolean isAvoided(int step) {
    if (step == steps()) {
      return disallowed.containsKey(requested.name());
    }
    return sparesSharedBudgets
        && staysBusyOnSharedBudget(enabled.get(step))
        && !enabled.stream().allMatch(EnabledStep::isStayBusy);
  }

  private static boolean staysBusyOnSharedBudget(EnabledStep step) {
    return step.isStayBusy() && step.budget() != null && step.budget().hasOtherUses;
  }

  @Override
  WalkDelays delays() {
    return simulator.delays;
  }

  /// Gives an unlisted step the index after the listed ones, and returns that index.
  private int request(String name, SimulatedStep step) {
    requested = new Unlisted(name, step);
    return steps();
  }

  @Override
  public boolean startsWithUnlistedStep() {
    return seedMatters() || canWait() || calm() != NO_STEP;
  }

  private boolean canWait() {
    return simulator.time.longestWaitMillis() > 0 && mayContinue();
  }

  @Override
  public int waiting(RandomGenerator random, boolean lastWalkRanOut) {
    if (stepsPerWait == NOT_DRAWN && canWait()) {
      var values = lastWalkRanOut ? STEPS_PER_WAIT_IF_SHORT : STEPS_PER_WAIT;
      stepsPerWait = values[random.nextInt(values.length)];
    }
    if (stepsPerWait == NOT_DRAWN || stepsPerWait == NEVER) {
      return NO_STEP;
    }
    int oneIn = steps() == 0 ? 2 : stepsPerWait; // without a listed step, a wait is likelier
    if (random.nextInt(oneIn) > 0) {
      return NO_STEP;
    }
    boolean followsTimers =
        lastWalkRanOut && (!simulator.time.isObserved() || random.nextBoolean());
    long millis = followsTimers ? drawMillisUpToATimer(random) : drawMillis(random);
    return find("Wait(" + millis + " ms)");
  }

  /// Draws the time until one of the timers is due, or a part of it. Only such a wait changes the
  /// order of the pending timers and later ones.
  private long drawMillisUpToATimer(RandomGenerator random) {
    var all = simulator.nodes.stream().flatMapToLong(WalkNode::millisToTimers).toArray();
    long left = all.length == 0 ? 0 : all[random.nextInt(all.length)];
    long limit = Math.min(left, simulator.time.longestWaitMillis());
    return limit <= 0 || random.nextBoolean() ? limit : random.nextLong(limit) + 1;
  }

  /// Draws a digit times a power of ten, so that every scale of time is as likely.
  private long drawMillis(RandomGenerator random) {
    long longest = simulator.time.longestWaitMillis();
    long unit = (long) Math.pow(10, random.nextInt(Long.toString(longest).length()));
    return Math.min(longest, random.nextInt(1, 10) * unit);
  }

  @Override
  public int seeding(RandomGenerator random) {
    isSearching = true;
    return seedMatters() ? find("Seed(" + random.nextInt(SEEDS) + ")") : NO_STEP;
  }

  private boolean seedMatters() {
    return usedRandom || simulator.usesRandom;
  }

  @Override
  public void forgetSeeding() {
    usedRandom = false;
    simulator.usesRandom = false;
  }

  @Override
  public boolean lacksSeeding() {
    return seed == null && simulator.usesRandom;
  }

  /// Lets as many nodes stay busy from the start as the budgets allow. That permits every order,
  /// but takes more steps, so half of the long walks and an eighth of the short ones do without it.
  /// A budget that other steps need too is left to them in three of four walks.
  @Override
  public List<String> opening(RandomGenerator random, boolean lastWalkRanOut) {
    var names = new ArrayList<String>();
    sparesSharedBudgets =
        enabled.stream().anyMatch(SimulatorSubject::staysBusyOnSharedBudget)
            && random.nextInt(4) > 0;
    for (int step = 0; step < steps(); step++) {
      if (enabled.get(step).isStayBusy()) {
        names.add(choice(step).name());
      }
    }
    Collections.shuffle(names, random);
    return names.isEmpty() || random.nextInt(lastWalkRanOut ? 8 : 2) == 0 ? List.of() : names;
  }

  @Override
  public int calm() {
    return calmPhase.goals().isEmpty() ? NO_STEP : find(CALM);
  }

  private boolean mayContinue() {
    return !simulator.isCalm() && !hasFailed() && !states().isEmpty();
  }

  @Override
  public int eventsOfLastStep() {
    return work;
  }

  @Override
  public boolean mayHoldMessages() {
    return simulator.isUnordered();
  }

  /// Returns 0, so that the coverage of a simulation depends on its state alone.
  @Override
  public int coverageOf(Choice step) {
    return 0;
  }

  @Override
  long summarise(S current) {
    return simulator.outlineHash();
  }

  @Override
  public long detail(int node) {
    return simulator.timelines.detail();
  }

  @Override
  public Subject fork() {
    return new SimulatorSubject<>(start, invariants, calmPhase, context);
  }

  /// Replays the named steps on a fresh simulation, and records them for a diagram. Stops early if
  /// the walk is abandoned.
  public ReplayedRun<S, SimulatedStep> run(List<String> steps) {
    var events = new ArrayList<SimulatedStep>();
    recorder = new SimulatorRecorder();
    try {
      reset();
      for (int i = 0; i < steps.size() && !hasAbandonedWalk(); i++) {
        int step = require(steps, i);
        events.add(step < steps() ? enabled.get(step).event() : requested.event());
        take(step);
      }
      var recorded = recorder;
      if (!violated().isEmpty() && simulator.time.hasUndeclaredWait()) {
        recorded.conclude(
            "Time passes in a Wait step. Only if the code may assume that nothing is so late, declare it with Simulator.waits, which limits each wait.");
      }
      var nodes = simulator.nodes;
      return new ReplayedRun<>(
          events.size(),
          events,
          states(),
          () -> recorded.diagram(nodes),
          conclusion ->
              TraceFiles.saveGraph("Simulation", () -> recorded.pageJson(nodes, conclusion)));
    } finally {
      recorder = null;
    }
  }
}
