package tern.runtime;

/// The source of time for beacons and timeouts.
///
/// Contract: time advances and never goes back. Safety does not depend on the clock.
public interface Clock {
  /// The interval between two ticks of a node, in milliseconds.
  int TICK = 100;

  /// Returns the milliseconds since an arbitrary fixed origin.
  long millis();

  /// Waits for up to `millis` milliseconds. Must return early when input arrives or a journal
  /// record becomes durable.
  void await(long millis);
}
