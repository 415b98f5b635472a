package tern.engine.simulator;

import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.system.Mistakes;
import tern.engine.text.OneLine;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.harness.Simulator;

/// The [Simulator] of one walk, which lists the enabled steps and takes them.
final class WalkSimulator implements Simulator {
  /// The maximum number of tasks in one step.
  private static final int MAX_TASKS = 1_000_000;

  final SimulatedTime time = new SimulatedTime();
  final List<WalkNode> nodes = new ArrayList<>();
  final Queue<Runnable> tasks = new ArrayDeque<>();
  final Timelines timelines = new Timelines();

  /// The names of the nodes whose executors hold back even the tasks of the factory.
  final List<String> busyFromStart = new ArrayList<>();

  /// The names of the nodes whose executors have run a task of the factory.
  final Set<String> startedWithTasks = new HashSet<>();

  /// The record from which a diagram is drawn, or null while the fuzzer searches.
  final @Nullable SimulatorRecorder recorder;

  final SimulationContext context;
  final SimulationChecklists declared;
  final WalkDelays delays;

  /// A token for the run of a handler or of an executor's task that is under way.
  Object currentRun = new Object();

  private volatile Thread thread = Thread.currentThread();
  private final SplittableRandom seeds;
  private final Set<String> budgets = new HashSet<>();
  private @Nullable WalkNetwork<?> network;
  private @Nullable Supplier<String> outline;
  private boolean hasTakenStep;
  private boolean calm;
  private boolean isEnded;
  boolean usesRandom;

  WalkSimulator(int seed, @Nullable SimulatorRecorder recorder, SimulationContext context) {
    this.context = context;
    this.declared = context.declared;
    this.delays = new WalkDelays(context, time, this::hasDueTask, this::runDueTask);
    this.seeds = new SplittableRandom(seed);
    this.recorder = recorder;
  }

  @Override
  public WalkNode node(String name) {
    if (name.isBlank() || nodes.stream().anyMatch(it -> it.name().equals(name))) {
      throw new InvalidProtocolException(
          name.isBlank() ? "a node has no name" : "two nodes are called " + OneLine.name(name),
          "give each node a name of its own");
    }
    nodes.add(new WalkNode(this, name, nodes.size()));
    return nodes.getLast();
  }

  @Override
  public <M> WalkNetwork<M> orderedNetwork() {
    return createNetwork(/* ordered= */ true);
  }

  @Override
  public <M> WalkNetwork<M> unorderedNetwork() {
    return createNetwork(/* ordered= */ false);
  }

  private <M> WalkNetwork<M> createNetwork(boolean ordered) {
    if (network != null) {
      throw new InvalidProtocolException(
          "the simulation creates a second network", "create one, and share it among the nodes");
    }
    var created = new WalkNetwork<M>(this, ordered);
    network = created;
    return created;
  }

  @Override
  public WalkBudget budget(String name, int size) {
    if (size < 0) {
      throw Mistakes.withoutRemedy("the budget " + OneLine.name(name) + " is negative: " + size);
    }
    if (!budgets.add(name)) {
      throw new InvalidProtocolException(
          "two budgets are called " + OneLine.name(name), "create one, and share it");
    }
    if (size > 0) {
      declared.noteBudget(name);
    }
    return new WalkBudget(name, budgets.size() - 1, size, declared);
  }

  @Override
  public Clock clock() {
    time.noteObserved();
    InstantSource source =
        () -> {
          noteIfStale();
          return time.instant();
        };
    return source.withZone(ZoneOffset.UTC);
  }

  @Override
  public void waits(Duration longest) {
    time.limitWaits(longest);
  }

  @Override
  public Random random() {
    usesRandom = true;
    return new Random(seeds.nextLong());
  }

  @Override
  public void outline(Supplier<String> summary) {
    this.outline = Objects.requireNonNull(summary, "summary");
  }

  @Override
  public boolean isCalm() {
    return calm;
  }

  /// Makes the current thread the one that runs the walk.
  void adoptThread() {
    if (!thread.equals(Thread.currentThread())) {
      thread = Thread.currentThread();
    }
  }

  void warn(Warning warning) {
    context.warnings.noteMistake(warning);
  }

  /// Adds a warning if another thread makes this call. A thread pool would swallow an exception.
  void checkThread() {
    delays.requireAccess();
    if (!noteIfStale() && !thread.equals(Thread.currentThread()) && !delays.isAbandoned()) {
      context.warnings.noteForeignCall();
    }
  }

  /// Notes if a later walk uses this simulator, and returns whether one does. The code might
  /// swallow an exception, so the step is refused at its end.
  private boolean noteIfStale() {
    boolean isStale = isEnded && CurrentStep.exists();
    if (isStale) {
      CurrentStep.warnings().orElseThrow().noteStaleUse();
    }
    return isStale;
  }

  /// Throws if the setup has replaced one of its own declarations, which would therefore never run.
  void refuseReplaced(@Nullable Object former, String call) {
    if (former != null && !hasTakenStep) {
      throw new InvalidProtocolException(
          "a second call of " + call + " replaces the first, which would never run",
          "remove one of them");
    }
  }

  /// Marks the walk as over, once its instance has been closed.
  void end() {
    isEnded = true;
  }

  void beginCalm() {
    calm = true;
    time.beginCalm();
  }

  boolean hasTakenStep() {
    return hasTakenStep;
  }

  boolean isUnordered() {
    return network != null && !network.isOrdered();
  }

  /// Returns a hash of the current state's summary, for coverage.
  long outlineHash() {
    return outline == null ? timelines.outline() : outline.get().hashCode();
  }

  List<EnabledStep> enabled() {
    delays.requireAccess();
    var steps = new ArrayList<EnabledStep>();
    if (network != null) {
      network.addSteps(steps);
    }
    nodes.forEach(node -> node.addSteps(steps));
    return steps;
  }

  void take(EnabledStep step) {
    hasTakenStep = true;
    declared.noteTaken(step);
    context.warnings.noteTaken(step);
    if (step.budget() != null) {
      step.budget().spend();
    }
    if (recorder != null) {
      recorder.begin(step);
    }
    try {
      step.effect().run();
      currentRun = new Object();
      runTasks();
    } finally {
      if (recorder != null) {
        recorder.noteClock(time.now()); // also for a timer that throws
      }
    }
    timelines.add(step);
    if (recorder != null) {
      recorder.end(nodes);
    }
  }

  /// Runs the tasks that were given to the nodes as executors, and those that these tasks add.
  void runTasks() {
    for (int run = 0; !tasks.isEmpty(); run++) {
      if (run == MAX_TASKS) {
        throw new InvalidProtocolException(
            Text.format("execute() has run %,d tasks in one step", run),
            "give a task that repeats itself to schedule()");
      }
      delays.requireAccess();
      tasks.remove().run();
    }
  }

  private boolean hasDueTask(Duration by) {
    return !tasks.isEmpty() || nodes.stream().anyMatch(it -> it.hasDueTask(by));
  }

  /// Runs a due task of each node for an abandoned walk, and returns whether there was any.
  private boolean runDueTask(Duration by) {
    runTasks();
    boolean hasRun = false;
    for (var node : nodes) {
      hasRun |= node.runDueTask(by);
    }
    return hasRun;
  }
}
