/// Decides whether the logs of a real cluster are a behaviour of the kernel.
///
/// The check has two stages:
/// 1. [Recording] reads the logs. [DaemonReader] divides each into [Incarnation]s, and
///    [IncarnationReader] cuts those into [Span]s: the lines that one thread writes as it handles
///    one input. The recording then orders the spans of all daemons.
/// 2. [LogValidator] follows the spans on the kernel. For each, [SpanSearch] tries the moves that
///    [EventInference] proposes, which are steps of the kernel. [DirfragComparison],
///    [MessageComparison] and [CacheComparison] compare their results with the log.
///
/// The check compares:
/// - the messages of migrations and discovers by receiver, directory, result, authorities and
///   replicas; a resolve by its numbers of subtrees and ambiguous imports; and a rejoin, an expire
///   or a snapshot table query by its receiver. Their order is compared at delivery.
/// - a dirfrag's auth bit, authority, freeze, flags, replica map and nonce, where a handler of the
///   migrator or an expire first prints it
/// - the subtree map and the replicas gained and dropped, after each step outside a recovery
/// - whether an export stays in LOCKING, after each attempt to take its locks
/// - the replayed migration entries, and the messages that a rank's first daemon sends before a
///   kill point
///
/// Besides the subjects that [LogCheck] prints, it does not compare:
/// - the bounds and bystanders in `export_prep`, and the data in `export`, except by their effects
/// - an expire or a snapshot table query that only Ceph sends, since it may concern a file
/// - an inode's nonce, an inode that only the kernel gains, and the drop of a dirfrag that is no
///   subtree root
/// - whether a rank that later fails or stops had sent its snapshot table query, its request for
///   the root or, as rank 0, its resolve
///
/// Export targets are inferred from the exports that wait for them. An export from the balancer's
/// queue, a pin or a stop counts as `ExportDir`.
///
/// Recorded runs reach fewer than half of the kernel's kinds of event. The only one about clients
/// is the end of a flush of sessions. `DamagedLogsTest` checks that an exact log is no longer exact
/// once a step is dropped, or a receiver or an owner is changed.
///
/// The kernel's assertion `ESubtreeMapReplay` aborts Ceph only with `mds_debug_subtrees` (read in
/// the source, not run). Before Reef, many kill points log no condition, so a plain `assert` in a
/// kill point's function counts as that kill point.
@Internal
@NullMarked
package tern.lab.validate;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
