/// Runs the kernel in a real server.
///
/// [tern.runtime.Node] is one rank, [tern.runtime.MonitorNode] is the monitor, and
/// [tern.runtime.ClientNode] is a client with sessions and caps. These classes use no threads,
/// sockets, files or clocks, and are not thread-safe. [tern.runtime.Server] is the event loop that
/// connects a node to the services in its [tern.runtime.Host].
///
/// A node derives its journal records from the kernel's states before and after a step. Directory
/// contents travel beside the message `MExportDir`, and are never part of the kernel's state.
///
/// ## Back-pressure
///
/// A checkpoint holds all the data that [tern.runtime.Storage#pack] returns, so a rank limits it:
/// - Writes wait while [tern.runtime.Storage#isBehind].
/// - A write that would exceed [tern.runtime.Storage#capacity] is refused. To let a full rank
///   accept deletions, override [tern.runtime.Storage#growth]. A rank above its capacity still
///   starts.
/// - An import that would exceed it is declined with a warning, and the exporter serves the subtree
///   again. A stopping rank retries until the importer has room.
/// - Requests are refused while 100,000 are waiting. So are those over 256 bytes, while the waiting
///   requests fill half the capacity.
///
/// ## Lost files
///
/// A process stops with one line each time it is started, until the right files are restored, if:
/// - a rank's journal is missing, belongs to another rank or cluster, predates the rank's last
///   restart, or lacks records that the rank has reported (see [tern.runtime.Lineage]);
/// - the shared store is missing or is another cluster's (see [tern.runtime.Storage#identity]);
/// - the monitor's journal is missing, or lacks an update that a process or a journal has seen.
///
/// Tern cannot detect that all journals were restored together, an older copy of the store, or the
/// loss of single files in it. The monitor stores a rank's progress only with its next bulletin.
///
/// ## Changing the directory tree
///
/// Send the monitor an `Operation.Reshape` with a [tern.runtime.TreeChange]. All ranks pause until
/// nothing is pending or in flight, and then vote. This vote is Tern's own: Ceph renames
/// directories differently. A rename must not change a directory's owner. A change is also refused
/// if a rank is down; if an export, import or message names the directory or an ancestor; or if a
/// directory to remove or rename has a replica or a cap, is a subtree root, or is named in the
/// model's settings.
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.runtime;

import org.jspecify.annotations.NullMarked;
