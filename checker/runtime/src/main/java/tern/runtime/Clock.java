package tern.runtime;

/// Time, for beacons and timeouts.
///
/// Contract: it advances, and never goes back. Safety does not depend on it.
public interface Clock {
  /// The milliseconds between two ticks of a node.
  int TICK = 100;

  /// Milliseconds since some moment.
  long millis();

  /// Waits at most so long, and only until something arrives or a record becomes durable.
  void await(long millis);
}
