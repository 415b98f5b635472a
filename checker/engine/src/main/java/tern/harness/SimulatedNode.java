package tern.harness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Subject.Choice.Kind;
import tern.harness.Simulator.Budget;

/// A process in a [Simulator], with its timers and its own steps. Each step of a simulation belongs
/// to one node.
public final class SimulatedNode implements Executor {
  private static final Comparator<Alarm> ORDER =
      Comparator.<Alarm, Duration>comparing(it -> it.due).thenComparingLong(it -> it.number);

  final int index;
  Supplier<?> view = () -> "";
  private final Simulator simulator;
  private final String name;
  private final NavigableSet<Alarm> timers = new TreeSet<>(ORDER);
  private final List<Action> actions = new ArrayList<>();
  private @Nullable Crashes crashes;
  private boolean up = true;
  private long scheduled;

  private record Crashes(Budget budget, Runnable crash, Runnable restart) {}

  /// A timer that has been set.
  public final class Alarm {
    private final long number = scheduled++;
    private final Duration earliest = simulator.now().plus(Simulator.LATENCY);
    private final String label;
    private final Duration due;
    private final Runnable task;

    private Alarm(String label, Duration due, Runnable task) {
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
      return Long.hashCode(number); // as for a node
    }

    private void fire() {
      cancel();
      simulator.reach(due);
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
    private boolean isNoted;
    private Duration taken = simulator.now();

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
      this.budget = budget;
      return this;
    }

    /// Makes the step fair: the calm phase takes it when it is enabled.
    public Action fair() {
      return as(Kind.PLAIN, true);
    }

    /// Makes the step a fault, which the scheduler takes rarely and the calm phase never.
    public Action fault() {
      return as(Kind.FAULT, false);
    }

    private Action as(Kind kind, boolean fair) {
      this.kind = kind;
      this.fair = fair;
      return this;
    }

    private void take() {
      taken = simulator.now();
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
    simulator.checkThread();
    var alarm =
        new Alarm(timer, simulator.now().plus(delay.isNegative() ? Duration.ZERO : delay), task);
    if (up) {
      timers.add(alarm);
      simulator.doubts.noteOffered(timer);
    }
    return alarm;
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
    simulator.noteReplaced(crashes, "crashes()");
    crashes = new Crashes(budget, crash, restart);
  }

  /// Sets an immutable view of the node's state, such as a record, whose changes diagrams show. It
  /// is read only for a diagram, and only while the node is up.
  public void show(Supplier<?> view) {
    this.view = Objects.requireNonNull(view, "view");
  }

  boolean belongsTo(Simulator other) {
    return simulator.equals(other);
  }

  void addSteps(List<EnabledStep> steps) {
    if (!timers.isEmpty()) {
      var next = timers.first();
      var due = next.due.compareTo(next.earliest) > 0 ? next.due : next.earliest;
      var event = new SimulatedStep.Timeout(name, next.label);
      steps.add(local(event, next.label, null, Kind.TIMER, due, next::fire));
    }
    for (var it : actions) {
      if (!it.isNoted && (it.budget == null || it.budget.left() > 0)) {
        it.isNoted = true; // a budget of zero switches a step off on purpose
        simulator.doubts.noteOffered(it.label);
      }
      if (up && (it.budget == null || it.budget.left() > 0) && it.guard.getAsBoolean()) {
        var due = it.fair ? it.taken.plus(Simulator.LATENCY) : null;
        var event = new SimulatedStep.Local(name, it.event);
        steps.add(local(event, it.label, it.budget, it.kind, due, it::take));
      }
    }
    var handlers = crashes;
    if (handlers != null && !up) {
      var event = new SimulatedStep.Restart(name);
      steps.add(local(event, "", null, Kind.TIMER, Duration.ZERO, () -> turn(handlers.restart)));
    } else if (handlers != null && handlers.budget.left() > 0) {
      var event = new SimulatedStep.Crash(name);
      steps.add(local(event, "", handlers.budget, Kind.FAULT, null, () -> turn(handlers.crash)));
    }
  }

  private EnabledStep local(
      SimulatedStep event,
      String label,
      @Nullable Budget budget,
      Kind kind,
      @Nullable Duration due,
      Runnable effect) {
    return new EnabledStep(event, this, null, label, 0, budget, kind, due, effect);
  }

  /// Crashes the node if it is up, and otherwise restarts it.
  private void turn(Runnable handler) {
    up = !up;
    timers.clear();
    handler.run();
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
