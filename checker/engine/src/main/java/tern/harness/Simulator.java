package tern.harness;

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
import tern.checker.engine.Text;
import tern.checker.engine.Warning;

/// The environment in which [Fuzz#simulate] runs real code: nodes with timers, a network, a clock
/// and a source of random numbers. Each walk has a new simulator. The fuzzer chooses which message
/// arrives next, which timer fires, and which fault occurs.
///
/// ```java
/// Servers(Simulator sim) {
///   SimulatedNetwork<Message> network = sim.orderedNetwork();
///   network.allow(Fault.LOSS, sim.budget("losses", 2));
///   var node = sim.node("a");
///   var server = new Server(sim.clock(), (to, message) -> network.send(node, to, message));
///   network.listen(node, server::handle);
///   ...
/// }
/// ```
///
/// The code must run on the calling thread, and take time and randomness only from the simulator.
///
/// Tern warns if a step creates a thread or blocks, if another thread calls the simulator, if
/// replays differ, if nobody reads the exception of a `Callable`, or if no operation of a checked
/// [History] completes. It refuses a message that changes in flight, and a clock or a node of an
/// earlier walk.
///
/// Calm phases get about an eighth of the steps, so some walks end without one.
public final class Simulator {
  /// The maximum number of [tasks][SimulatedNode#execute] in one step.
  private static final int MAX_TASKS = 1_000_000;

  final SimulatedTime time = new SimulatedTime();
  final List<SimulatedNode> nodes = new ArrayList<>();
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
  private @Nullable SimulatedNetwork<?> network;
  private @Nullable Supplier<String> outline;
  private boolean hasTakenStep;
  private boolean calm;
  private boolean isEnded;
  boolean usesRandom;

  /// A named limit on the number of times that some steps, such as faults, occur in one walk.
  /// Several kinds of step may share a budget.
  public static final class Budget {
    private final String name;
    final int index;
    private int left;

    /// Whether other steps than `Busy` and `StayBusy` use the budget.
    boolean hasOtherUses;

    private final SimulationChecklists declared;

    private Budget(String name, int index, int size, SimulationChecklists declared) {
      this.declared = declared;
      this.name = name;
      this.index = index;
      this.left = size;
    }

    /// Notes that the budget limits some steps.
    void attach(boolean toDelays) {
      hasOtherUses |= !toDelays;
      declared.noteAttached(name);
    }

    /// Returns the number of steps that the budget still allows.
    public int left() {
      return left;
    }

    @Override
    public int hashCode() {
      return index; // gives a hash table the same order in every walk
    }

    @Override
    public String toString() {
      return name;
    }
  }

  Simulator(int seed, @Nullable SimulatorRecorder recorder, SimulationContext context) {
    this.context = context;
    this.declared = context.declared;
    this.delays = new WalkDelays(context, time, this::hasDueTask, this::runDueTask);
    this.seeds = new SplittableRandom(seed);
    this.recorder = recorder;
  }

  /// Adds a node. Diagrams show the nodes in the order in which they were added.
  public SimulatedNode node(String name) {
    if (name.isBlank() || nodes.stream().anyMatch(it -> it.name().equals(name))) {
      throw new InvalidProtocolException(
          name.isBlank() ? "a node has no name" : "two nodes are called " + OneLine.name(name),
          "give each node a name of its own");
    }
    nodes.add(new SimulatedNode(this, name, nodes.size()));
    return nodes.getLast();
  }

  /// Creates the network, which delivers the messages from one node to another in the order in
  /// which they were sent.
  public <M> SimulatedNetwork<M> orderedNetwork() {
    return createNetwork(/* ordered= */ true);
  }

  /// Creates the network, which delivers messages in any order.
  public <M> SimulatedNetwork<M> unorderedNetwork() {
    return createNetwork(/* ordered= */ false);
  }

  private <M> SimulatedNetwork<M> createNetwork(boolean ordered) {
    if (network != null) {
      throw new InvalidProtocolException(
          "the simulation creates a second network", "create one, and share it among the nodes");
    }
    var created = new SimulatedNetwork<M>(this, ordered);
    network = created;
    return created;
  }

  /// Creates a budget that allows `size` steps in each walk.
  public Budget budget(String name, int size) {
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
    return new Budget(name, budgets.size() - 1, size, declared);
  }

  /// Returns the clock that all nodes share. It starts at the beginning of the year 2000, and moves
  /// forward when a timer fires that is not yet due. In some walks the fuzzer also moves it between
  /// two steps, by a step such as `Wait(300 ms)`; see [#waits].
  public Clock clock() {
    time.noteObserved();
    InstantSource source =
        () -> {
          noteIfStale();
          return time.instant();
        };
    return source.withZone(ZoneOffset.UTC);
  }

  /// Sets the longest time that one `Wait` step lets pass (default: a day). Walks may wait once the
  /// code has set a timer or asked for the clock. With zero, only timers move the clock.
  ///
  /// Correct code may take long to recover from a wait, for example if it adapts its timeouts. So
  /// if code that reads the clock has waited, the limits of the [calm phase][Fuzz#afterCalm] end it
  /// without a violation, unless this method has been called.
  public void waits(Duration longest) {
    time.limitWaits(longest);
  }

  /// Returns a new, independent source of random numbers. The fuzzer varies the numbers between
  /// walks, and a replay repeats them.
  public Random random() {
    usesRandom = true;
    return new Random(seeds.nextLong());
  }

  /// Sets a short summary of the current state, for measuring coverage. It should name the
  /// protocol's phases and omit counters, and must be the same in every JVM. Without it, coverage
  /// is measured only by the kinds of step and message at each node.
  public void outline(Supplier<String> summary) {
    this.outline = Objects.requireNonNull(summary, "summary");
  }

  /// Whether the calm phase has begun; see [Fuzz#afterCalm].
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
      step.budget().left--;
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
