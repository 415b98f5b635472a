package tern.runtime;

import org.jspecify.annotations.Nullable;

/// The connection to the [MonitorNode].
///
/// Contract: there is one sequence of bulletins, each durable before anybody sees it. They arrive
/// in order, perhaps repeated. Reports may be lost.
public interface MonitorLink {
  /// Sends without waiting for the monitor.
  void report(Report report);

  /// The next bulletin that has arrived, or null.
  @Nullable Bulletin receive();
}
