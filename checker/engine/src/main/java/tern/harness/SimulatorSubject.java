package tern.harness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Move;
import tern.checker.engine.Subject;

/// Adapts code that runs in a [Simulator] to the fuzzer's [Subject] interface. Three steps are not
/// listed: the choice of a seed, a wait, and the calm phase. The one that was last asked for has
/// the index after the listed steps.
final class SimulatorSubject<S> extends MutableSubject<S> {
  private static final String CALM = "Calm";
  private static final Pattern SEED = Pattern.compile("Seed\\((0|[1-9]\\d{0,8})\\)");
  private static final Pattern WAIT = Pattern.compile("Wait\\(([1-9]\\d{0,11}) ms\\)");
  private static final int SEEDS = 1_000_000_000;

  /// The values of `stepsPerWait`, of which each walk draws one. Most walks never wait, because a
  /// wait makes every timeout expire, and so hides other bugs.
  private static final int[] STEPS_PER_WAIT = {0, 0, 0, 0, 0, 0, 0, 0, 0, 4, 16, 64};

  private final Function<Simulator, S> start;
  private final CalmPhase<S> calm;
  private final Map<Identity, Choice> choices = new HashMap<>();
  private final Map<List<Integer>, Integer> channels = new HashMap<>();
  private Simulator simulator = new Simulator(0, null, doubts);
  private List<EnabledStep> enabled = List.of();
  private @Nullable SimulatorRecorder recorder;
  private boolean begun;
  private boolean usesRandom;
  private int work;

  /// The mean number of steps between two waits in this walk: 0 for none, negative until drawn.
  private int stepsPerWait;

  private SimulatedStep unlisted = new SimulatedStep.Calm();
  private String unlistedName = CALM;

  /// The parts of a step that determine its [Choice].
  private record Identity(
      String verb, String from, String node, String label, int twins, Choice.Kind kind) {}

  SimulatorSubject(
      Function<Simulator, S> start,
      List<Property<S>> invariants,
      CalmPhase<S> calm,
      SimulationDoubts doubts) {
    super(invariants, doubts);
    this.start = start;
    this.calm = calm;
  }

  @Override
  public void reset() {
    create(0);
    begun = false;
    stepsPerWait = -1;
  }

  private void create(int seed) {
    usesRandom |= simulator.usesRandom();
    end();
    var fresh = new Simulator(seed, recorder, doubts);
    simulator = fresh;
    begin(
        () -> start.apply(fresh),
        () -> {
          fresh.runTasks();
          fresh.timelines.clear();
          if (recorder != null) {
            recorder.start(fresh.nodes);
          }
        });
  }

  @Override
  public void take(int step) {
    begun = true;
    work = 1;
    simulator.adoptThread();
    if (step >= steps()) {
      doubts.noteIdleStep();
    }
    if (step < steps()) {
      var it = enabled.get(step);
      advance(() -> {
        simulator.take(it);
        testInvariants();
      });
    } else if (unlisted instanceof SimulatedStep.Seed(int seed)) {
      if (recorder != null) {
        recorder = new SimulatorRecorder();
        recorder.begin(unlistedName, 0);
      }
      create(seed);
    } else if (unlisted instanceof SimulatedStep.Wait(Duration time)) {
      advance(() -> {
        if (recorder != null) {
          recorder.begin(unlistedName, 0);
          recorder.note("the time passes at all nodes");
        }
        simulator.pass(time);
        if (recorder != null) {
          recorder.end(simulator.nodes);
        }
        testInvariants();
      });
    } else {
      advance(() -> {
        if (recorder != null) {
          recorder.begin(CALM, 0);
          recorder.highlight("faults end at all nodes, and fair steps follow in the order of time");
        }
        calm.run(simulator, instance(), invariants, violated, () -> work++);
      });
    }
  }

  @Override
  void closed() {
    simulator.end();
  }

  @Override
  boolean isOver() {
    return simulator.isCalm();
  }

  @Override
  List<Choice> list(S current) {
    enabled = simulator.enabled();
    var listed = new ArrayList<Choice>(enabled.size());
    enabled.forEach(step -> listed.add(describe(step)));
    return listed;
  }

  private Choice describe(EnabledStep step) {
    var sender = step.from();
    var identity =
        new Identity(
            step.verb(),
            sender == null ? "" : sender.name(),
            step.node().name(),
            step.label(),
            step.twins(),
            step.kind());
    var known = choices.get(identity);
    if (known == null) {
      int key = choices.size();
      int node = step.node().index;
      int from = sender == null ? Choice.NO_SENDER : sender.index;
      boolean isDelivery = step.event() instanceof SimulatedStep.Deliver;
      known =
          new Choice(
              Subject.written(step.name()),
              step.action(),
              key,
              isDelivery ? channels.computeIfAbsent(List.of(from, node), unused -> key) : key,
              node,
              step.budget() == null ? Move.FREE : step.budget().index,
              step.due() != null,
              from,
              step.kind());
      choices.put(identity, known);
    }
    return known;
  }

  @Override
  public Choice choice(int step) {
    return step < steps()
        ? super.choice(step)
        : new Choice(unlistedName, ValueFormat.ofAction(unlisted), 0, 0, 0, Move.FREE, false);
  }

  @Override
  public int find(String name) {
    if (name.equals(CALM)) {
      return goesOn() ? offer(name, new SimulatedStep.Calm()) : -1;
    }
    var seeding = begun ? null : SEED.matcher(name);
    if (seeding != null && seeding.matches()) {
      return offer(name, new SimulatedStep.Seed(Integer.parseInt(seeding.group(1))));
    }
    var wait = WAIT.matcher(name);
    if (wait.matches() && goesOn() && Long.parseLong(wait.group(1)) <= simulator.longestWait()) {
      return offer(name, new SimulatedStep.Wait(Duration.ofMillis(Long.parseLong(wait.group(1)))));
    }
    return super.find(name);
  }

  private int offer(String name, SimulatedStep step) {
    unlistedName = name;
    unlisted = step;
    return steps();
  }

  @Override
  public boolean canWait() {
    return simulator.longestWait() > 0 && goesOn();
  }

  /// Draws a digit times a power of ten, in milliseconds, so that every scale of time is as likely.
  @Override
  public int waiting(RandomGenerator random) {
    if (stepsPerWait < 0 && canWait()) {
      stepsPerWait = STEPS_PER_WAIT[random.nextInt(STEPS_PER_WAIT.length)];
    }
    if (stepsPerWait <= 0 || random.nextInt(steps() == 0 ? 2 : stepsPerWait) > 0) {
      return -1;
    }
    long longest = simulator.longestWait();
    long unit = (long) Math.pow(10, random.nextInt(Long.toString(longest).length()));
    return find("Wait(" + Math.min(longest, random.nextInt(1, 10) * unit) + " ms)");
  }

  @Override
  public int seeding(RandomGenerator random) {
    return usesRandom || simulator.usesRandom() ? find("Seed(" + random.nextInt(SEEDS) + ")") : -1;
  }

  @Override
  public int calm() {
    return calm.goals().isEmpty() ? -1 : find(CALM);
  }

  private boolean goesOn() {
    return !simulator.isCalm() && !hasFailed() && !states().isEmpty();
  }

  @Override
  public int work() {
    return work;
  }

  @Override
  public boolean hasTimers() {
    return true;
  }

  @Override
  long summarise(S current) {
    return simulator.outline();
  }

  @Override
  public long detail(int node) {
    return simulator.timelines.detail();
  }

  @Override
  public Subject fork() {
    return new SimulatorSubject<>(start, invariants, calm, doubts);
  }

  /// Replays the named steps on a fresh simulation, and records them for a diagram.
  Replayer.Run<S, SimulatedStep> run(List<String> steps) {
    var events = new ArrayList<SimulatedStep>();
    recorder = new SimulatorRecorder();
    try {
      reset();
      for (int i = 0; i < steps.size(); i++) {
        int step = require(steps, i);
        events.add(step < steps() ? enabled.get(step).event() : unlisted);
        take(step);
      }
      var recorded = recorder;
      var nodes = simulator.nodes;
      return new Replayer.Run<>(
          steps.size(),
          events,
          states(),
          () -> recorded.diagram(nodes),
          conclusion ->
              TraceFiles.save("Simulation", () -> SimulatorPage.json(recorded, nodes, conclusion)));
    } finally {
      recorder = null;
    }
  }
}
