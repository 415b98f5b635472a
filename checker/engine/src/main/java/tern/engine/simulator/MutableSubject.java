package tern.engine.simulator;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.system.CurrentViolations;
import tern.engine.system.Subject;
import tern.harness.Property;
import tern.harness.Property.Kind;

/// A [Subject] whose states cannot be copied, so that each walk has an instance of its own. It has
/// no steps until it is reset.
public abstract class MutableSubject<S> implements Subject {
  /// The property name under which an exception of the system itself is reported.
  private static final String NO_PROPERTY = "";

  final List<Property<S>> invariants;
  final SimulationContext context;
  final CurrentViolations violated = new CurrentViolations();

  /// Whether the walks take a user's stored steps, and not random ones.
  public boolean isReplay;

  /// The instance of the current walk, or null if the walk has ended or could not begin.
  private @Nullable S instance;

  private List<Choice> enabled = List.of();
  private long outline;
  private boolean failed;
  private boolean isAbandoned;

  MutableSubject(List<Property<S>> invariants, SimulationContext context) {
    this.invariants = invariants;
    this.context = context;
    for (var it : invariants) {
      if (it.kind() == Kind.EVERY_STEP) {
        throw new InvalidProtocolException(
            it.name() + " needs the state before a step, which a mutable system does not keep",
            "record the earlier value in the system, and use always()");
      }
    }
  }

  /// Returns the enabled steps of an instance.
  abstract List<Choice> listSteps(S current);

  /// Returns the [#outline] of an instance.
  abstract long summarise(S current);

  /// Closes the current instance, and begins a walk with a new one.
  ///
  /// @param prepare runs before the first test of the invariants
  final void begin(Supplier<S> start, Runnable prepare) {
    close();
    advance(() -> {
      instance = Objects.requireNonNull(start.get(), "the factory returned null");
      prepare.run();
      testInvariants();
    });
  }

  /// Runs a change of the instance, and lists the steps that follow. An exception is a violation.
  final void advance(Runnable change) {
    violated.clear();
    failed = false;
    var delays = delays();
    try {
      CurrentStep.run(
          delays,
          () -> {
            change.run();
            inspect();
          });
    } catch (Throwable e) {
      delays.abandonIfRefusal(e);
      if (!delays.isAbandoned()) {
        violated.add(NO_PROPERTY, e);
      }
      fail();
    }
    context.warnings.refuseStaleUse();
    endIfAbandoned(delays);
  }

  /// Ends the walk without a violation if it has been abandoned, or has failed after a timed wait.
  private void endIfAbandoned(WalkDelays delays) {
    if (violated.names().stream().anyMatch(it -> !it.endsWith(CurrentViolations.GOAL))) {
      delays.abandonIfTimedWait();
    }
    isAbandoned = delays.isAbandoned();
    if (isAbandoned) {
      violated.clear();
      fail();
    }
  }

  private void inspect() {
    enabled = isOver() ? List.of() : listSteps(instance());
    if (enabled.isEmpty() && !isOver()) {
      test(Kind.NO_DEADLOCK);
    }
    outline = summarise(instance());
  }

  private void fail() {
    failed = true;
    enabled = List.of();
    outline = 0;
  }

  /// Returns the delays of the current walk.
  WalkDelays delays() {
    return WalkDelays.none(context);
  }

  /// Whether the last step has [abandoned][WalkDelays] the walk.
  @Override
  public final boolean hasAbandonedWalk() {
    return isAbandoned;
  }

  final void testInvariants() {
    test(Kind.ALWAYS);
  }

  private void test(Kind kind) {
    var delays = delays();
    delays.isInProperty = true;
    for (var it : invariants) {
      if (it.kind() == kind) {
        violated.test(it.name(), it.test(), instance());
      }
    }
    delays.isInProperty = false;
  }

  /// Whether the walk is over, so that a state without steps is no deadlock.
  boolean isOver() {
    return false;
  }

  final S instance() {
    return Objects.requireNonNull(instance);
  }

  /// Returns the instance of the current walk, if there is one.
  final List<S> states() {
    return instance == null ? List.of() : List.of(instance);
  }

  @Override
  public void end() {
    close();
  }

  /// Closes the instance of the current walk, if there is one.
  final void close() {
    var last = instance;
    instance = null;
    enabled = List.of();
    if (last instanceof AutoCloseable closeable) {
      var delays = delays();
      var monitor = BlockingMonitor.beginStep(delays);
      try {
        closeable.close();
      } catch (Throwable e) {
        delays.abandonIfTimedWait();
        if (!delays.isAbandoned()) {
          violated.add(CLOSE, e);
        }
      } finally {
        monitor.endStep();
      }
    }
    if (last != null) {
      afterClose();
    }
  }

  /// Runs after a walk's instance has been closed.
  void afterClose() {}

  @Override
  public final int steps() {
    return enabled.size();
  }

  @Override
  public Choice choice(int step) {
    return enabled.get(step);
  }

  @Override
  public final List<String> violated() {
    return violated.names();
  }

  @Override
  public final @Nullable Throwable exception(String violation) {
    return violated.exception(violation);
  }

  @Override
  public final boolean hasFailed() {
    return failed;
  }

  @Override
  public final long outline() {
    return outline;
  }

  @Override
  public final @Nullable Object save() {
    return null;
  }

  @Override
  public final boolean restore(Object saved) {
    return false;
  }
}
