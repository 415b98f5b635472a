package tern.engine.simulator;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.text.Doubt;
import tern.engine.text.Warning;

/// A pool of one thread whose tasks run in the steps of a node; see `SimulatedNode.newExecutor`.
final class SimulatedExecutor extends AbstractExecutorService implements ScheduledExecutorService {
  /// The timeout, in nanoseconds, of a wait that is not meant to expire.
  private static final long FOREVER = Long.MAX_VALUE;

  private final WalkSimulator simulator;
  private final SimulatedTime time;
  private final WalkNode node;

  /// The tasks that have been accepted, and have neither run nor been cancelled.
  private final Set<Task<?>> waiting = new LinkedHashSet<>();

  private boolean isShutdown;
  private boolean isStopped;
  private boolean isRunning;

  /// The exception of the running task, if it counts as a violation.
  private @Nullable Throwable failure;

  SimulatedExecutor(WalkSimulator simulator, WalkNode node) {
    this.simulator = simulator;
    this.time = simulator.time;
    this.node = node;
  }

  private final class Task<V extends @Nullable Object> extends FutureTask<V>
      implements ScheduledFuture<V> {
    private final Object body;
    private final boolean isOfFactory = !simulator.hasTakenStep();
    private final Object submittingRun = simulator.currentRun;

    /// Whether the task returns a result, so that its caller is likely to see an exception.
    private final boolean hasResult;

    /// For a periodic task, maps the time at which a run was due to that of the next.
    private @Nullable UnaryOperator<Duration> nextDue;

    /// For a task at a fixed rate, the ticket that all its runs share.
    private @Nullable Long seriesTicket;

    /// The name of the task's exception, about which Tern warns unless somebody reads it.
    private @Nullable String failureName;

    private Duration due = Duration.ZERO;
    private WalkNode.@Nullable Timer alarm;

    /// Whether the task has no delay, and waits only because the node is busy.
    private boolean isBacklog;

    Task(Callable<V> body) {
      super(body);
      this.body = body;
      this.hasResult = true;
    }

    Task(Runnable body, V result) {
      super(Executors.callable(body, result));
      this.body = body;
      this.hasResult = false;
    }

    Task<V> startIn(long delay, TimeUnit unit) {
      simulator.delays.requireAccess();
      long nanos = Math.max(0, unit.toNanos(delay));
      if (isShutdown) {
        throw new RejectedExecutionException("the executor of " + node + " is shut down");
      }
      due = time.now().plusNanos(nanos);
      if (nanos > 0) {
        setTimer();
      } else if (node.isUp()) {
        waiting.add(this);
        isBacklog = node.isBusy();
        if (isBacklog) {
          alarm = node.setAlarm(executor(), nameOf(body), due, this::fire);
        } else {
          noteUndelayedTask();
          node.execute(this::fire);
        }
      }
      return this;
    }

    private void setTimer() {
      alarm = node.setAlarm(executor(), nameOf(body), due, this::expire);
      if (seriesTicket != null) {
        alarm.joinSeries(seriesTicket);
      }
      if (node.isUp()) {
        waiting.add(this);
        time.noteTimer();
        simulator.declared.noteScheduled(body.getClass(), () -> describe(body));
      }
    }

    private void expire() {
      simulator.declared.noteExpired(body.getClass());
      fire();
    }

    SimulatedExecutor executor() {
      return SimulatedExecutor.this;
    }

    @Override
    public void run() {
      if (isStopped) {
        cancel(false); // as in the JDK, a task that shutdownNow has returned can no longer run
        return;
      }
      super.run();
    }

    /// Notes the failure of a body that is itself a future, and so does not throw it.
    private void noteHiddenFailure() {
      if (body instanceof Future<?> own
          && own.state() == State.FAILED
          && isFatal(own.exceptionNow())) {
        failure = own.exceptionNow();
      }
    }

    private void fire() {
      if (!waiting.remove(this)) {
        return;
      }
      if (isBacklog) {
        isBacklog = false;
        node.endBusyIfIdle();
      }
      var outerRun = simulator.currentRun;
      simulator.currentRun = new Object();
      isRunning = true;
      if (nextDue == null) {
        run();
      } else if (runAndReset() && !isShutdown) {
        due = nextDue.apply(due);
        time.noteNextRun(due);
        setTimer();
      } else {
        cancel(false);
      }
      isRunning = false;
      simulator.currentRun = outerRun;
      noteHiddenFailure();
      throwFailure();
    }

    @Override
    protected void setException(Throwable e) {
      super.setException(e);
      if (!hasResult || isFatal(e)) {
        failure = e; // a real pool would hide it in a future that is rarely read
      } else {
        failureName = simulator.declared.noteFailure(body.getClass(), e);
      }
    }

    private void noteRead() {
      if (failureName != null) {
        simulator.declared.noteRead(failureName);
      }
    }

    @Override
    public State state() {
      noteRead(); // resultNow and exceptionNow call this too
      return super.state();
    }

    /// Whether the task could have ended by now, had the simulator not delayed it.
    private boolean isOverdue() {
      return alarm != null
          && nextDue == null
          && !submittingRun.equals(simulator.currentRun)
          && waiting.contains(this)
          && due.compareTo(time.now()) <= 0;
    }

    /// Whether only `StayBusy` has kept the task from running before the first step.
    private boolean isHeldSinceStart() {
      return isOfFactory && isBacklog;
    }

    void withdraw() {
      simulator.delays.requireAccess();
      if (waiting.remove(this) && alarm != null) {
        alarm.cancel();
      }
    }

    @Override
    public boolean cancel(boolean mayInterrupt) {
      withdraw();
      return super.cancel(false); // an interrupt would hit the fuzzer's thread
    }

    @Override
    public V get() throws InterruptedException, ExecutionException {
      runDueTasksWhile(this::isOverdue);
      if (!isDone()) {
        if (isHeldSinceStart()) {
          simulator.delays.abandonAfterWaitIn(List.of("get"));
          throw new CancellationException("the walk has been abandoned");
        }
        throw wouldBlock();
      }
      noteRead();
      return super.get();
    }

    @Override
    public V get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException {
      if (isOverdue() && !isRunning) {
        noteUntriedTimeout("get");
      }
      return get();
    }

    @Override
    public long getDelay(TimeUnit unit) {
      time.noteObserved();
      return unit.convert(due.minus(time.now()));
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(NANOSECONDS), other.getDelay(NANOSECONDS));
    }
  }

  /// Returns the name of a task's class. That of a lambda or of an anonymous class varies between
  /// builds, so such a task is named after the top-level class that contains it.
  private static String nameOf(Object task) {
    var type = task.getClass();
    var name = type.getName().substring(type.getName().lastIndexOf('.') + 1);
    return isUnnamed(type) ? name.split("\\$", 2)[0] : type.getSimpleName();
  }

  private static boolean isUnnamed(Class<?> type) {
    return type.isHidden() || type.isAnonymousClass();
  }

  /// Describes a task that is being scheduled, so that a warning can tell two lambdas apart.
  private static String describe(Object task) {
    if (!isUnnamed(task.getClass())) {
      return nameOf(task);
    }
    var host = task.getClass().getNestHost().getName();
    return StackWalker.getInstance()
        .walk(frames -> frames.filter(it -> it.getClassName().startsWith(host)).findFirst())
        .map(it -> "the task scheduled at " + it.getFileName() + ":" + it.getLineNumber())
        .orElse("a task of " + nameOf(task));
  }

  private void noteUndelayedTask() {
    if (!simulator.hasTakenStep()) {
      simulator.startedWithTasks.add(node.name());
    } else if (node.couldNotBeBusy()) {
      simulator.warn(
          Warning.doubt(
              Doubt.DELAYS,
              "the first executor of "
                  + node
                  + " got a task in the step that created it, so nothing could overtake that task; create an executor in the factory"));
    }
  }

  /// Whether an exception ends the walk even if a future has caught it.
  private static boolean isFatal(Throwable e) {
    return e instanceof Error || e instanceof InvalidProtocolException;
  }

  private void throwFailure() {
    var thrown = failure;
    failure = null;
    rethrow(thrown);
  }

  private static void rethrow(@Nullable Throwable thrown) {
    switch (thrown) {
      case null -> {}
      case Error e -> throw e;
      case RuntimeException e -> throw e;
      default -> throw new IllegalStateException(thrown);
    }
  }

  /// Runs the tasks that only the simulator has delayed, in their order, for a caller that waits.
  private void runDueTasksWhile(BooleanSupplier waits) {
    simulator.delays.requireAccess();
    boolean hasMore = !isRunning;
    while (hasMore && waits.getAsBoolean()) {
      simulator.delays.warnIfInProperty();
      try {
        hasMore = node.fireIfDue(time.now(), this::equals);
      } catch (RuntimeException | Error e) {
        throwAfterStep(e);
      }
    }
  }

  /// Runs the tasks that wait only because the node is busy. Each keeps its step, which then does
  /// nothing, so that a stored schedule with that step still replays.
  private void runBacklog() {
    simulator.delays.requireAccess();
    for (var task : waiting.stream().filter(it -> it.isBacklog).toList()) {
      try {
        task.fire();
      } catch (RuntimeException | Error e) {
        throwAfterStep(e);
      }
    }
  }

  /// Throws a task's exception at the end of the step, where a caller that waits cannot catch it.
  /// Outside a step, as in `close`, it is thrown at once.
  private void throwAfterStep(Throwable thrown) {
    if (CurrentStep.exists()) {
      simulator.tasks.add(() -> rethrow(thrown));
    } else {
      rethrow(thrown);
    }
  }

  /// Returns the refusal of a wait, and notes a warning in case the code catches it.
  private InvalidProtocolException wouldBlock() {
    noteWait();
    return new InvalidProtocolException(
        "the code waits for a task that can only run later", "use a callback");
  }

  private void noteWait() {
    simulator.warn(
        Warning.doubt(
                Doubt.BLOCKING,
                "the code has waited for a task that could only run later, so a successful wait was never tried; use a callback")
            .lasting());
  }

  private void noteUntriedTimeout(String method) {
    simulator.warn(
        Warning.doubt(
            Doubt.TIMEOUTS,
            "the timeout of %s never expired, since Tern ran the delayed task instead, so the code for that timeout was not tested; use a timer and a callback"
                .formatted(method)));
  }

  @Override
  protected <V> RunnableFuture<V> newTaskFor(Callable<V> task) {
    return new Task<>(task);
  }

  @Override
  protected <V> RunnableFuture<V> newTaskFor(Runnable task, V result) {
    return new Task<>(task, result);
  }

  @Override
  public void execute(Runnable task) {
    var own =
        task instanceof Task<?> submitted && equals(submitted.executor())
            ? submitted
            : withoutResult(task);
    var _ = own.startIn(0, NANOSECONDS);
  }

  private Task<@Nullable Void> withoutResult(Runnable task) {
    return new Task<@Nullable Void>(task, null);
  }

  @Override
  public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
    return new Task<>(task).startIn(delay, unit);
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return withoutResult(task).startIn(delay, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable task, long initialDelay, long period, TimeUnit unit) {
    time.noteObserved(); // after a wait, the task catches up on the runs that it has missed
    var own = periodic(task, period, due -> due.plusNanos(unit.toNanos(period)));
    own.seriesTicket = node.drawTicket();
    return own.startIn(initialDelay, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long initialDelay, long delay, TimeUnit unit) {
    return periodic(task, delay, due -> time.now().plusNanos(unit.toNanos(delay)))
        .startIn(initialDelay, unit);
  }

  private Task<?> periodic(Runnable body, long period, UnaryOperator<Duration> nextDue) {
    if (period <= 0) {
      throw new IllegalArgumentException("the period is not positive: " + period);
    }
    var task = withoutResult(body);
    task.nextDue = nextDue;
    return task;
  }

  @Override
  public <V> V invokeAny(Collection<? extends Callable<V>> tasks) {
    throw wouldBlock();
  }

  @Override
  public <V> V invokeAny(Collection<? extends Callable<V>> tasks, long timeout, TimeUnit unit) {
    throw wouldBlock();
  }

  @Override
  public void shutdown() {
    isShutdown = true;
    for (var task : List.copyOf(waiting)) {
      if (task.nextDue != null) {
        task.cancel(false);
      }
    }
  }

  @Override
  public List<Runnable> shutdownNow() {
    isShutdown = true;
    isStopped = true;
    return List.copyOf(withdrawAll());
  }

  /// Removes the tasks that have not run, without completing their futures, and returns them.
  List<? extends Runnable> withdrawAll() {
    var tasks = List.copyOf(waiting);
    tasks.forEach(Task::withdraw);
    return tasks;
  }

  boolean hasBacklog() {
    return waiting.stream().anyMatch(it -> it.isBacklog);
  }

  @Override
  public boolean isShutdown() {
    return isShutdown;
  }

  @Override
  public boolean isTerminated() {
    return isShutdown && waiting.isEmpty() && !isRunning;
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    if (timeout > 0 && CurrentStep.exists()) {
      if (!isRunning && waiting.stream().anyMatch(Task::isHeldSinceStart)) {
        runBacklog();
        if (unit.toNanos(timeout) < FOREVER && isTerminated()) {
          noteUntriedTimeout("awaitTermination");
        }
      }
      if (isRunning || !waiting.isEmpty()) {
        noteWait();
      }
    }
    return isTerminated(); // as if the time had run out
  }

  @Override
  public void close() {
    shutdown();
    var _ = awaitTermination(FOREVER, NANOSECONDS); // the inherited method would loop
  }
}
