/// The kernel in a real server.
///
/// [tern.runtime.Node] is one rank, [tern.runtime.MonitorNode] the monitor, and
/// [tern.runtime.ClientNode] a client with sessions and capabilities. None has a thread, a socket,
/// a file or a clock, and none is thread-safe. [tern.runtime.Server] is the loop that joins a node
/// to its [tern.runtime.Host].
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.runtime;

import org.jspecify.annotations.NullMarked;
