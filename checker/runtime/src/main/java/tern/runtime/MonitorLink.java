package tern.runtime;

import org.jspecify.annotations.Nullable;

/// A rank's or client's connection to the [MonitorNode].
///
/// Contract: the cluster has a single sequence of bulletins, each of which is durable before it is
/// delivered. Bulletins arrive in order, possibly more than once. Reports may be lost.
public interface MonitorLink {
  /// Sends a report to the monitor without blocking.
  void report(Report report);

  /// Returns the next bulletin that has arrived, or null. Must not block.
  @Nullable Bulletin receive();
}
