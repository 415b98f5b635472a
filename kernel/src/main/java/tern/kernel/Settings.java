package tern.kernel;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import lombok.With;

/// What the administrator has set.
///
/// TLA+: `Tree.settings`.
///
/// @param exportPins the directories that are to be at a certain rank, with what is in them
/// @param thrashExports whether an export that begins makes a subtree of its own first. Ceph:
///   `mds_thrash_exports`
/// @param staleFreezes whether a freeze can be stale. Ceph: `mds_freeze_tree_timeout`
/// @param injectSessionRace whether the data of a tree wait until a client connects. Ceph:
///   `mds_inject_migrator_session_race`
/// @param laggy whether the monitor can leave a rank unanswered for so long that it puts messages
///   aside. Ceph: `Beacon::is_laggy`
/// @param renames whether clients rename and remove directories, and these split and merge, where
///   no export locks them. Ceph: `Server::handle_client_rename`, `MDCache::dispatch_fragment_dir`
/// @param unanswered the directories on whose inode a client has a cap that it does not return when
///   a lock revokes it, though it renews its session. Ceph: `Locker::get_late_revoking_clients`
@With
public record Settings(
    TreeMap<Dir, Rank> exportPins,
    boolean thrashExports,
    boolean staleFreezes,
    boolean injectSessionRace,
    boolean laggy,
    boolean renames,
    TreeSet<Dir> unanswered) {
  /// Nothing is set. TLA+: `NoSettings`.
  public static final Settings NONE =
      new Settings(TreeMap.empty(), false, true, false, false, false);

  /// Those in which clients answer every revocation.
  public Settings(
      TreeMap<Dir, Rank> exportPins,
      boolean thrashExports,
      boolean staleFreezes,
      boolean injectSessionRace,
      boolean laggy,
      boolean renames) {
    this(
        exportPins,
        thrashExports,
        staleFreezes,
        injectSessionRace,
        laggy,
        renames,
        TreeSet.empty());
  }

  /// Those in which no directory changes.
  public Settings(
      TreeMap<Dir, Rank> exportPins,
      boolean thrashExports,
      boolean staleFreezes,
      boolean injectSessionRace,
      boolean laggy) {
    this(exportPins, thrashExports, staleFreezes, injectSessionRace, laggy, false);
  }

  /// Those in which no rank is laggy.
  public Settings(
      TreeMap<Dir, Rank> exportPins,
      boolean thrashExports,
      boolean staleFreezes,
      boolean injectSessionRace) {
    this(exportPins, thrashExports, staleFreezes, injectSessionRace, false);
  }
}
