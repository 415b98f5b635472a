/// Runs the kernel in a real server.
///
/// [tern.runtime.Node] is one rank, [tern.runtime.MonitorNode] is the monitor, and
/// [tern.runtime.ClientNode] is a client with sessions and caps. These classes use no threads,
/// sockets, files or clocks, and are not thread-safe. [tern.runtime.Server] is the event loop that
/// connects a node to the services in its [tern.runtime.Host].
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.runtime;

import org.jspecify.annotations.NullMarked;
