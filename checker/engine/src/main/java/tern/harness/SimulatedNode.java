package tern.harness;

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
import tern.checker.engine.Subject.Choice.Kind;
import tern.checker.engine.reflect.HashMixer;
import tern.harness.DelayPolicy.Level;
import tern.harness.Simulator.Budget;

/// A process in a [Simulator], with its timers and its own steps. Each step of a simulation belongs
/// to one node.
public final class SimulatedNode implements Executor {
  private static final Comparator<Alarm> ORDER =
      Comparator.<Alarm, Duration>comparing(it -> it.due).thenComparingLong(it -> it.number);

  /// The view of a node that has not called [#show].
  static final Object NO_VIEW = "";

  /// The number of alarms that the [#backlogHash] covers.
  private static final int HASHED_ALARMS = 4;

  final int index;
  Supplier<?> view = () -> NO_VIEW;
  private final Simulator simulator;
  private final String name;
  private final NavigableSet<Alarm> timers = new TreeSet<>(ORDER);
  private final List<Action> actions = new ArrayList<>();
  private final List<SimulatedExecutor> executors = new ArrayList<>();

  /// The tasks that a crash has discarded while the node was busy.
  private final Queue<Runnable> discarded = new ArrayDeque<>();

  private @Nullable Crashes crashes;
  private boolean up = true;

  /// Whether each task of the executors is a step of its own, even if it has no delay.
  private boolean isBusy;

  private boolean staysBusy;

  /// The step `StayBusy`, once the node has an executor.
  private @Nullable Action stayBusyStep;

  private long alarmsSet;
  private long ticketsDrawn;
  private boolean hasFixedRate;

  private record Crashes(Budget budget, Runnable crash, Runnable restart) {}

  /// A timer that has been set.
  public final class Alarm {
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

    private Alarm(Executor queue, String label, Duration due, Runnable task) {
      this.queue = queue;
      this.label = Objects.requireNonNull(label, "timer");
      this.due = due;
      this.task = Objects.requireNonNull(task, "task");
    }

    /// Cancels the timer, unless it has fired already.
    public void cancel() {
      simulator.checkThread();
      timers.remove(this);
    }

    @Override
    public int hashCode() {
      return Long.hashCode(number); // gives a hash table the same order in every walk
    }

    /// Marks this as a run at a fixed rate, which keeps the ticket of its series.
    void joinSeries(long seriesTicket) {
      ticket = seriesTicket;
      hasFixedRate = true;
    }

    /// Returns the alarm of this queue and time that the JDK would fire first, which may be this.
    private Alarm firstOnJdk() {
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
      return EnabledStep.timeout(SimulatedNode.this, label, namesakes, time, delays, this::fire);
    }

    private void fire() {
      cancel();
      simulator.time.advanceTo(due);
      task.run();
    }
  }

  /// A step that the node can take by itself, such as a client's request. By default it is
  /// optional, and enabled whenever the node is up.
  public final class Action {
    private final Object event;
    private final String label;
    private final Runnable effect;
    private BooleanSupplier guard = () -> true;
    private @Nullable Budget budget;
    private Kind kind = Kind.PLAIN;
    private boolean fair;
    private Level delayLevel = Level.NONE;

    /// Whether the node's steps have been listed while this one was within its budget.
    private boolean wasOffered;

    private Duration lastTaken = simulator.time.now();

    private Action(Object event, Runnable effect) {
      this.event = event;
      this.label = StableText.name(event);
      this.effect = Objects.requireNonNull(effect, "effect");
    }

    /// Enables the step only while `guard` is true. The guard must change nothing.
    public Action when(BooleanSupplier guard) {
      this.guard = Objects.requireNonNull(guard, "guard");
      return this;
    }

    /// Makes the step use one unit of a budget, and disables it once the budget is spent.
    public Action costs(Budget budget) {
      noteOtherUse(budget);
      this.budget = budget;
      return this;
    }

    /// Makes this one of the steps `Busy` and `StayBusy`.
    private Action delaying(Level level, Budget budget) {
      this.delayLevel = level;
      this.budget = budget;
      return this;
    }

    /// Makes the step fair: the calm phase takes it when it is enabled.
    public Action fair() {
      kind = Kind.PLAIN;
      fair = true;
      return this;
    }

    /// Makes the step a fault, which the scheduler takes rarely and the calm phase never.
    public Action fault() {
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
          step, SimulatedNode.this, label, budget, kind, due, delayLevel, this::take);
    }

    private void take() {
      lastTaken = simulator.time.now();
      effect.run();
    }
  }

  SimulatedNode(Simulator simulator, String name, int index) {
    this.simulator = simulator;
    this.name = name;
    this.index = index;
  }

  public String name() {
    return name;
  }

  /// Whether the node is running, as opposed to crashed.
  public boolean isUp() {
    return up;
  }

  /// Runs a task at the end of the current step, after the tasks that were given before it. To let
  /// other steps come first, [#schedule] it without a delay. A node that is down ignores the task.
  @Override
  public void execute(Runnable task) {
    simulator.checkThread();
    if (up) {
      simulator.tasks.add(task);
    }
  }

  /// Sets a timer. A node's timers fire in the order of their times, and never early. They may fire
  /// arbitrarily late, except in the calm phase. A node that is down ignores the call.
  ///
  /// @param timer the timer's name in steps, such as `Heartbeat`; several timers may share it
  /// @param delay the time from now; a negative delay counts as zero
  public Alarm schedule(String timer, Duration delay, Runnable task) {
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
  Alarm setAlarm(Executor queue, String label, Duration due, Runnable task) {
    simulator.checkThread();
    var alarm = new Alarm(queue, label, due, task);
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
    first.ifPresent(Alarm::fire);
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

  /// Returns an executor for code that would use `Executors.newSingleThreadScheduledExecutor()`.
  ///
  /// A task with a delay is a [timer][#schedule] that is named after the task's class, or for a
  /// lambda after the class that contains it. So is each run of a periodic task. Any other task
  /// runs at the end of the current step.
  ///
  /// While the node is *busy*, each task is a step of its own, so a message, a crash, or a task or
  /// timer of another executor can come first. One executor keeps its order. The optional step
  /// `Busy` lasts until a crash, or until the last waiting task begins. `StayBusy` lasts until the
  /// calm phase; at the beginning of a walk, it also holds back the tasks of the factory.
  ///
  /// A crash discards the tasks that have not run, and their futures never complete. A node that is
  /// down ignores new tasks. The executor can be used again after a restart.
  ///
  /// It differs from the JDK's pool in these ways:
  ///
  /// - An `Error` in any task, or an exception in a `Runnable`, is a violation. An exception in a
  ///   `Callable` or a `FutureTask` goes to its future; for a `Callable`, Tern warns if no walk
  ///   reads it. Whatever a stage of a `CompletableFuture` throws stays there, as in the JDK, even
  ///   if it is an `Error`. So it does in a `FutureTask` that has been cancelled, or that another
  ///   task or the node itself runs.
  /// - If a task is due, and waits for a step of its own, `get` on its future runs the executor's
  ///   tasks up to it, and so never times out. Tern warns if that `get` has a timeout, or if a
  ///   property calls it.
  /// - `awaitTermination` and `close` return at once, with a warning if a step calls them while
  ///   tasks are left. If `StayBusy` holds back a task of the factory, they first run the tasks
  ///   that have no delay. Tern then warns that the timeout of `awaitTermination` never expired.
  /// - `get` on any other task that is not done is refused, even with a timeout. That includes a
  ///   task that the caller has just submitted, and so `invokeAll` and `invokeAny`. If the code
  ///   catches the refusal, Tern warns.
  /// - Any other wait, such as `CompletableFuture.join`, blocks the walk. If a task is delayed,
  ///   Tern runs the delayed tasks on another thread after half a second, abandons the walk, and
  ///   warns. Later walks leave out `StayBusy`, and keep each node's tasks in order. If a step
  ///   still blocks, they also leave out `Busy`. A call that has once waited while no task was
  ///   delayed, as for a real thread, gets 2.5 seconds.
  /// - A shorter timeout expires. But a search reports no violation that it can avoid by running
  ///   the delayed tasks during a timed wait, if that also shortens the wait. To find out, it
  ///   repeats the walk a few times for each such wait. It then abandons the walk, and limits the
  ///   delays as above. A wait that is shorter than one sample, about 10 ms, can go unnoticed.
  ///   [Fuzz#replay] reports the violation.
  /// - If no delay has caused such a wait, Tern prints a warning after five seconds, but only
  ///   [Fuzz#time] ends the run. Waits with a timeout are noticed by sampling: at once if they are
  ///   for a future, and otherwise when they add up to a second. If the code has coroutines, waits
  ///   of under 40 ms may not count.
  /// - Tasks and handlers run on one thread, and so share its `ThreadLocal`s, its reentrant locks
  ///   and its interrupt flag. Nothing is interrupted.
  /// - If a run at a fixed rate is due at the same time as a task that was scheduled after that
  ///   series, either may come first. In the JDK, the run at the fixed rate does.
  /// - Unless the node is busy, a task without a delay overtakes a timer that is overdue.
  /// - A cancelled task leaves the queue at once, so `shutdownNow` does not return it.
  /// - Tasks take no time. One runs in the middle of a handler only if the handler waits for it,
  ///   and then even if the handler holds a lock that the task needs.
  ///
  /// @param delays limits the steps `Busy` and `StayBusy`. One for each node that shares it allows
  ///   every order, and 2 are usually enough. Only the first executor of a node sets this budget.
  ///   If other steps, such as crashes, share it, fewer walks take `StayBusy`.
  public ScheduledExecutorService newExecutor(Budget delays) {
    Objects.requireNonNull(delays, "delays").attach(/* toDelays= */ true);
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

  /// Declares a step that the node can take any number of times.
  ///
  /// @param event a record, enum constant or string that names the step
  public Action step(Object event, Runnable effect) {
    var action = new Action(Objects.requireNonNull(event, "event"), effect);
    if (actions.stream().anyMatch(it -> it.label.equals(action.label))) {
      throw new InvalidProtocolException(
          "%s has two steps called %s".formatted(OneLine.name(name), OneLine.name(action.label)),
          "declare each step once; it outlasts crashes");
    }
    actions.add(action);
    return action;
  }

  /// Lets the node crash and restart. A crash cancels the node's timers. Messages that arrive while
  /// the node is down are discarded. The calm phase restarts every node.
  ///
  /// @param crash discards whatever the node has not made durable
  /// @param restart starts the node's code again
  public void crashes(Budget budget, Runnable crash, Runnable restart) {
    simulator.refuseReplaced(crashes, "crashes()");
    crashes = new Crashes(budget, crash, restart);
    noteOtherUse(budget);
    simulator.declared.noteOffered("Crash");
  }

  private static void noteOtherUse(@Nullable Budget budget) {
    if (budget != null) {
      budget.attach(/* toDelays= */ false);
    }
  }

  /// Sets an immutable view of the node's state, such as a record, whose changes diagrams show. It
  /// is read only for a diagram, and only while the node is up.
  public void show(Supplier<?> view) {
    this.view = Objects.requireNonNull(view, "view");
  }

  boolean belongsTo(Simulator other) {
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
  private List<Alarm> nextAlarms() {
    List<Alarm> first = timers.isEmpty() ? List.of() : List.of(timers.first());
    if (isBusy && !simulator.isCalm()) {
      var queues = new HashSet<Executor>();
      first = timers.stream().filter(it -> queues.add(it.queue)).toList();
    }
    return hasFixedRate
        ? Stream.concat(first.stream(), first.stream().map(Alarm::firstOnJdk)).distinct().toList()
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
  public int hashCode() {
    return index;
  }

  @Override
  public String toString() {
    return name;
  }
}
