package tern.kernel;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import lombok.With;

/// The configuration of a model: Ceph options, and optional behaviour of the environment.
///
/// TLA+: `Tree.settings`.
///
/// @param exportPins the rank to which each pinned directory is assigned; a pin also covers the
///   directory's descendants
/// @param thrashExports whether an export first makes its directory a subtree of its own. Ceph:
///   `mds_thrash_exports`
/// @param staleFreezes whether a freeze that makes no progress can time out. Ceph:
///   `mds_freeze_tree_timeout`
/// @param injectSessionRace whether the importer delays handling a subtree's data until a client
///   connects. Ceph: `mds_inject_migrator_session_race`
/// @param laggy whether a rank can be out of touch with the monitor for so long that it delays
///   handling messages. Ceph: `Beacon::is_laggy`
/// @param renames whether directories that no export has locked can be renamed, removed, split or
///   merged. Ceph: `Server::handle_client_rename`, `MDCache::dispatch_fragment_dir`
/// @param unanswered the directories whose caps cannot be revoked. A client holds a cap on the
///   inode of each, and ignores a lock's request to return it, but keeps renewing its session.
///   Ceph: `Locker::get_late_revoking_clients`
@With
public record Settings(
    TreeMap<Dir, Rank> exportPins,
    boolean thrashExports,
    boolean staleFreezes,
    boolean injectSessionRace,
    boolean laggy,
    boolean renames,
    TreeSet<Dir> unanswered) {
  /// The default configuration. TLA+: `NoSettings`.
  public static final Settings NONE =
      new Settings(
          /* exportPins= */ TreeMap.empty(),
          /* thrashExports= */ false,
          /* staleFreezes= */ true,
          /* injectSessionRace= */ false,
          /* laggy= */ false,
          /* renames= */ false,
          /* unanswered= */ TreeSet.empty());
}
