/// A ready-made host for a cluster on one machine, with journals and address files in one
/// directory, and TCP on loopback. Start with [tern.runtime.local.Site].
///
/// ## Broken connections
///
/// When a link fails, the sender prints one line and connects again. A receiver that has missed a
/// message stops, because the protocol recovers from a failed rank but not from a lost message;
/// restart it as after a crash. A receiver also misses messages if it leaves more than 256 MiB
/// unread. It closes a connection whose data is truncated, of another version or from outside the
/// cluster. If callers leave 256 MiB of answers unread, or an eighth of the heap, the caller with
/// the most is disconnected, and its open requests end as `Unknown`.
///
/// ## Files
///
/// A rank whose journal is damaged within its synced length stops, and leaves the file untouched. A
/// torn record after that length is dropped. After a power failure that length may lag by one sync,
/// so damage to the last records looks like a torn write. A process also stops if the disk is full
/// or a sync fails. A copy of a [tern.runtime.local.FileStorage] must include its `.tern-store`.
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.runtime.local;

import org.jspecify.annotations.NullMarked;
