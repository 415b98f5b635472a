package tern.engine.simulator;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import tern.engine.text.Warning;

/// The state that all walks of mutable code share during one run of a `Fuzz`. Thread-safe.
public final class SimulationContext {
  /// Messages are compared in this many first walks, and then in one of this many. The number is
  /// prime, since a walk may create several networks as it begins.
  private static final int SAMPLING_PERIOD = 17;

  public final SimulationChecklists declared = new SimulationChecklists();
  volatile SimulationWarnings warnings = new SimulationWarnings();
  volatile DelayPolicy delayPolicy;

  /// The time that steps have spent in waits with a timeout, as the [BlockingMonitor] has sampled
  /// it.
  final AtomicLong timedWaitMillis = new AtomicLong();

  /// Whether that monitor has warned.
  volatile boolean hasBlocked;

  /// Whether a step has created a virtual thread, for which it may wait briefly.
  volatile boolean hasCoroutine;

  private final AtomicLong networks = new AtomicLong();

  public SimulationContext(DelayPolicy delayPolicy) {
    this.delayPolicy = delayPolicy;
  }

  /// Counts a new network, and returns whether it is to look for messages that change in flight.
  boolean samplesNextNetwork() {
    long number = networks.getAndIncrement();
    return number < SAMPLING_PERIOD || number % SAMPLING_PERIOD == 0;
  }

  /// Returns the warnings that hold however many walks follow, about threads and waits.
  public List<Warning> lastingWarnings() {
    return warnings.list(delayPolicy.warnings()).filter(Warning::outlastsViolation).toList();
  }

  /// Returns the warnings of the run. The next run begins without any, and with all delays allowed.
  public List<Warning> endRun() {
    var all = warnings.list(delayPolicy.warnings()).toList();
    warnings = new SimulationWarnings();
    delayPolicy = new DelayPolicy();
    timedWaitMillis.set(0);
    hasBlocked = false;
    networks.set(0);
    return all;
  }
}
