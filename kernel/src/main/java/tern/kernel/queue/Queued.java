package tern.kernel.queue;

import tern.kernel.Dir;
import tern.kernel.Rank;

/// An export that waits in the queue for others to end.
///
/// TLA+: an element of `exportQueue.entries`. Ceph: `Migrator::export_queue`.
///
/// @param dir the root of the subtree
/// @param dest the importer
public record Queued(Dir dir, Rank dest) {}
