package tern.engine.simulator;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.actors.StableText;
import tern.engine.reflect.HashMixer;
import tern.engine.simulator.DelayPolicy.Level;
import tern.engine.system.Subject.Choice.Kind;
import tern.engine.text.OneLine;
import tern.harness.SimulatedNode;
import tern.harness.SimulatedStep;
import tern.harness.Simulator;

/// A [SimulatedNode] of one walk, with its timers, its executors and its own steps.
final class WalkNode implements SimulatedNode {
  private static final Comparator<Timer> ORDER =
      Comparator.<Timer, Duration>comparing(it -> it.due).thenComparingLong(it -> it.number);

  /// The view of a node that has not called [#show].
  static final Object NO_VIEW = "";

  /// The number of alarms that the [#backlogHash] covers.
  private static final int HASHED_ALARMS = 4;

  final int index;
  Supplier<?> view = () -> NO_VIEW;
  private final WalkSimulator simulator;
  private final String name;
  private final NavigableSet<Timer> timers = new TreeSet<>(ORDER);
  private final List<OwnStep> actions = new ArrayList<>();
  private final List<SimulatedExecutor> executors = new ArrayList<>();

  /// The tasks that a crash has discarded while the node was busy.
  private final Queue<Runnable> discarded = new ArrayDeque<>();

  private @Nullable Crashes crashes;
  private boolean up = true;

  /// Whether each task of the executors is a step of its own, even if it has no delay.
  private boolean isBusy;

  private boolean staysBusy;

  /// The step `StayBusy`, once the node has an executor.
  private @Nullable OwnStep stayBusyStep;

  private long alarmsSet;
  private long ticketsDrawn;
  private boolean hasFixedRate;

  private record Crashes(WalkBudget budget, Runnable crash, Runnable restart) {}

  final class Timer implements Alarm {
    private final long number = alarmsSet++;

    /// The ticket by which the JDK would order alarms that are due at the same time.
    private long ticket = drawTicket();

    /// The time before which the calm phase does not fire the timer, however short its delay.
    private final Duration earliest = simulator.time.now().plus(SimulatedTime.LATENCY);

    private final String label;
    private final Duration due;
    private final Runnable task;

    /// The node or the executor whose alarms keep their order even while the node is busy.
    private final Executor queue;

    private Timer(Executor queue, String label, Duration due, Runnable task) {
      this.queue = queue;
      this.label = Objects.requireNonNull(label, "timer");
      this.due = due;
      this.task = Objects.requireNonNull(task, "task");
    }

    @Override
    public void cancel() {
      simulator.checkThread();
      timers.remove(this);
    }

    @Override
    @SuppressWarnings("EqualsHashCode") // equal only to itself
    public int hashCode() {
      return Long.hashCode(number); // gives a hash table the same order in every walk
    }

    /// Marks this as a run at a fixed rate, which keeps the ticket of its series.
    void joinSeries(long seriesTicket) {
      ticket = seriesTicket;
      hasFixedRate = true;
    }

    /// Returns the alarm of this queue and time that the JDK would fire first, which may be this.
    private Timer firstOnJdk() {
      return timers.tailSet(this).stream()
          .takeWhile(it -> it.due.equals(due))
          .filter(it -> it.queue.equals(queue))
          .min(Comparator.comparingLong(it -> it.ticket))
          .orElse(this);
    }

    private EnabledStep asStep(int namesakes) {
      var time = due.compareTo(earliest) > 0 ? due : earliest;
      boolean overtakes = namesakes > 0 || !label.equals(timers.first().label);
      var delays = overtakes ? Level.ALL : Level.NONE;
      return EnabledStep.timeout(WalkNode.this, label, namesakes, time, delays, this::fire);
    }

    private void fire() {
      cancel();
      simulator.time.advanceTo(due);
      task.run();
    }
  }

  final class OwnStep implements Action {
    private final Object event;
    private final String label;
    private final Runnable effect;
    private BooleanSupplier guard = () -> true;
    private @Nullable WalkBudget budget;
    private Kind kind = Kind.PLAIN;
    private boolean fair;
    private Level delayLevel = Level.NONE;

    /// Whether the node's steps have been listed while this one was within its budget.
    private boolean wasOffered;

    private Duration lastTaken = simulator.time.now();

    private OwnStep(Object event, Runnable effect) {
      this.event = event;
      this.label = StableText.name(event);
      this.effect = Objects.requireNonNull(effect, "effect");
    }

    @Override
    public OwnStep when(BooleanSupplier guard) {
      this.guard = Objects.requireNonNull(guard, "guard");
      return this;
    }

    @Override
    public OwnStep costs(Simulator.Budget budget) {
      this.budget = (WalkBudget) budget;
      noteOtherUse(this.budget);
      return this;
    }

    /// Makes this one of the steps `Busy` and `StayBusy`.
    private OwnStep delaying(Level level, WalkBudget budget) {
      this.delayLevel = level;
      this.budget = budget;
      return this;
    }

    @Override
    public OwnStep fair() {
      kind = Kind.PLAIN;
      fair = true;
      return this;
    }

    @Override
    public OwnStep fault() {
      kind = Kind.FAULT;
      fair = false;
      return this;
    }

    private boolean isWithinBudget() {
      return budget == null || budget.left() > 0;
    }

    private EnabledStep asStep() {
      var step = new SimulatedStep.Local(name, event);
      var due = fair ? lastTaken.plus(SimulatedTime.LATENCY) : null;
      return EnabledStep.withoutMessage(
          step, WalkNode.this, label, budget, kind, due, delayLevel, this::take);
    }

    private void take() {
      lastTaken = simulator.time.now();
      effect.run();
    }
  }

  WalkNode(WalkSimulator simulator, String name, int index) {
    this.simulator = simulator;
    this.name = name;
    this.index = index;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public boolean isUp() {
    return up;
  }

  @Override
  public void execute(Runnable task) {
    simulator.checkThread();
    if (up) {
      simulator.tasks.add(task);
    }
  }

  @Override
  public Timer schedule(String timer, Duration delay, Runnable task) {
    var due = simulator.time.now().plus(delay.isNegative() ? Duration.ZERO : delay);
    var alarm = setAlarm(this, timer, due, task);
    if (up) {
      simulator.time.noteTimer();
      simulator.declared.noteOffered(timer);
    }
    return alarm;
  }

  long drawTicket() {
    return ticketsDrawn++;
  }

  /// Makes a task a step, without counting it among the code's timers.
  Timer setAlarm(Executor queue, String label, Duration due, Runnable task) {
    simulator.checkThread();
    var alarm = new Timer(queue, label, due, task);
    if (up) {
      timers.add(alarm);
    }
    return alarm;
  }

  /// Fires the first alarm of the chosen queues if it is due by a time, and returns whether it was.
  boolean fireIfDue(Duration by, Predicate<Executor> queues) {
    var first =
        timers.stream()
            .takeWhile(it -> it.due.compareTo(by) <= 0)
            .filter(it -> queues.test(it.queue))
            .findFirst();
    first.ifPresent(Timer::fire);
    return first.isPresent();
  }

  /// Whether [#runDueTask] would run a task.
  boolean hasDueTask(Duration by) {
    return !discarded.isEmpty() || (!timers.isEmpty() && timers.first().due.compareTo(by) <= 0);
  }

  /// Runs a task that could have run if the node had not been busy, and returns false if there is
  /// none. It may revive a task from before a crash, and so is only for an abandoned walk.
  boolean runDueTask(Duration by) {
    if (discarded.isEmpty()) {
      return fireIfDue(by, queue -> true);
    }
    discarded.remove().run();
    return true;
  }

  /// Returns the time until each timer that is not due yet, rounded up.
  LongStream millisToTimers() {
    var almostOne = Duration.ofMillis(1).minusNanos(1);
    return timers.stream()
        .mapToLong(
            it -> TimeUnit.MILLISECONDS.convert(it.due.minus(simulator.time.now()).plus(almostOne)))
        .filter(it -> it > 0);
  }

  @Override
  public ScheduledExecutorService newExecutor(Simulator.Budget budget) {
    var delays = (WalkBudget) Objects.requireNonNull(budget, "delays");
    delays.attach(/* toDelays= */ true);
    if (executors.isEmpty()) {
      step("Busy", () -> isBusy = true).when(() -> !isBusy).delaying(Level.IN_ORDER, delays);
      stayBusyStep =
          step("StayBusy", this::stayBusy).when(() -> !staysBusy).delaying(Level.ALL, delays);
      isBusy = simulator.busyFromStart.contains(name);
    }
    executors.add(new SimulatedExecutor(simulator, this));
    return executors.getLast();
  }

  private void stayBusy() {
    isBusy = true;
    staysBusy = true;
  }

  /// Whether the current step has created the node's first executor, so that the node could not
  /// become busy before it.
  boolean couldNotBeBusy() {
    return stayBusyStep != null && !stayBusyStep.wasOffered && stayBusyStep.isWithinBudget();
  }

  boolean isBusy() {
    return isBusy;
  }

  void endBusyIfIdle() {
    isBusy =
        (staysBusy && !simulator.isCalm())
            || executors.stream().anyMatch(SimulatedExecutor::hasBacklog);
  }

  @Override
  public OwnStep step(Object event, Runnable effect) {
    var action = new OwnStep(Objects.requireNonNull(event, "event"), effect);
    if (actions.stream().anyMatch(it -> it.label.equals(action.label))) {
      throw new InvalidProtocolException(
          "%s has two steps called %s".formatted(OneLine.name(name), OneLine.name(action.label)),
          "declare each step once; it outlasts crashes");
    }
    actions.add(action);
    return action;
  }

  @Override
  public void crashes(Simulator.Budget budget, Runnable crash, Runnable restart) {
    simulator.refuseReplaced(crashes, "crashes()");
    crashes = new Crashes((WalkBudget) budget, crash, restart);
    noteOtherUse(crashes.budget);
    simulator.declared.noteOffered("Crash");
  }

  private static void noteOtherUse(@Nullable WalkBudget budget) {
    if (budget != null) {
      budget.attach(/* toDelays= */ false);
    }
  }

  @Override
  public void show(Supplier<?> view) {
    this.view = Objects.requireNonNull(view, "view");
  }

  boolean belongsTo(WalkSimulator other) {
    return simulator.equals(other);
  }

  /// Adds the enabled steps of this node that take no message to `steps`.
  void addSteps(List<EnabledStep> steps) {
    var labels = new ArrayList<String>();
    for (var alarm : nextAlarms()) {
      steps.add(alarm.asStep(Collections.frequency(labels, alarm.label)));
      labels.add(alarm.label);
    }
    for (var action : actions) {
      // A budget of zero switches a step off on purpose, so no warning may name that step.
      if (!action.wasOffered && action.isWithinBudget()) {
        action.wasOffered = true;
        if (action.delayLevel == Level.NONE) {
          simulator.declared.noteOffered(action.label);
        }
      }
      if (up && action.isWithinBudget() && action.guard.getAsBoolean()) {
        steps.add(action.asStep());
      }
    }
    var handlers = crashes;
    if (handlers != null && !up) {
      steps.add(EnabledStep.restart(this, () -> restart(handlers)));
    } else if (handlers != null && handlers.budget.left() > 0) {
      steps.add(EnabledStep.crash(this, handlers.budget, () -> crash(handlers)));
    }
  }

  /// Returns the alarms that may fire next. Stored steps depend on their order.
  private List<Timer> nextAlarms() {
    List<Timer> first = timers.isEmpty() ? List.of() : List.of(timers.first());
    if (isBusy && !simulator.isCalm()) {
      var queues = new HashSet<Executor>();
      first = timers.stream().filter(it -> queues.add(it.queue)).toList();
    }
    return hasFixedRate
        ? Stream.concat(first.stream(), first.stream().map(Timer::firstOnJdk)).distinct().toList()
        : first;
  }

  /// Returns a hash of the order in which a busy node's next few tasks and timers wait, for
  /// coverage. It is 0 for any other node.
  long backlogHash() {
    if (!isBusy) {
      return 0;
    }
    var next = timers.stream().limit(HASHED_ALARMS).toList();
    long hash = 0;
    for (var alarm : next) {
      long age = next.stream().filter(it -> it.number > alarm.number).count();
      hash = HashMixer.mix(HashMixer.mix(hash, age), executors.indexOf(alarm.queue));
    }
    return hash;
  }

  private void crash(Crashes handlers) {
    up = false;
    timers.clear();
    for (var executor : executors) {
      var tasks = executor.withdrawAll();
      if (isBusy) {
        discarded.addAll(tasks);
      }
    }
    isBusy = staysBusy;
    handlers.crash.run();
  }

  private void restart(Crashes handlers) {
    up = true;
    handlers.restart.run();
  }

  /// Returns the same number in every walk, so that a hash table of nodes keeps its order.
  @Override
  @SuppressWarnings("EqualsHashCode") // equal only to itself
  public int hashCode() {
    return index;
  }

  @Override
  public String toString() {
    return name;
  }
}
