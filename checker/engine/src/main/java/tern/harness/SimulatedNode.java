package tern.harness;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import tern.harness.Simulator.Budget;

/// A process in a [Simulator], with its timers and its own steps. Each step of a simulation belongs
/// to one node.
public interface SimulatedNode extends Executor {
  /// A timer that has been set.
  interface Alarm {
    /// Cancels the timer, unless it has fired already.
    void cancel();
  }

  /// A step that the node can take by itself, such as a client's request. By default it is
  /// optional, and enabled whenever the node is up.
  interface Action {
    /// Enables the step only while `guard` is true. The guard must change nothing.
    Action when(BooleanSupplier guard);

    /// Makes the step use one unit of a budget, and disables it once the budget is spent.
    Action costs(Budget budget);

    /// Makes the step fair: the calm phase takes it when it is enabled.
    Action fair();

    /// Makes the step a fault, which the scheduler takes rarely and the calm phase never.
    Action fault();
  }

  String name();

  /// Whether the node is running, as opposed to crashed.
  boolean isUp();

  /// Runs a task at the end of the current step, after the tasks that were given before it. To let
  /// other steps come first, [#schedule] it without a delay. A node that is down ignores the task.
  @Override
  void execute(Runnable task);

  /// Sets a timer. A node's timers fire in the order of their times, and never early. They may fire
  /// arbitrarily late, except in the calm phase. A node that is down ignores the call.
  ///
  /// @param timer the timer's name in steps, such as `Heartbeat`; several timers may share it
  /// @param delay the time from now; a negative delay counts as zero
  Alarm schedule(String timer, Duration delay, Runnable task);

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
  /// - A shorter timeout expires. If the walk then fails, a search abandons it, and limits the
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
  ScheduledExecutorService newExecutor(Budget delays);

  /// Declares a step that the node can take any number of times.
  ///
  /// @param event a record, enum constant or string that names the step
  Action step(Object event, Runnable effect);

  /// Lets the node crash and restart. A crash cancels the node's timers. Messages that arrive while
  /// the node is down are discarded. The calm phase restarts every node.
  ///
  /// @param crash discards whatever the node has not made durable
  /// @param restart starts the node's code again
  void crashes(Budget budget, Runnable crash, Runnable restart);

  /// Sets an immutable view of the node's state, such as a record, whose changes diagrams show. It
  /// is read only for a diagram, and only while the node is up.
  void show(Supplier<?> view);
}
