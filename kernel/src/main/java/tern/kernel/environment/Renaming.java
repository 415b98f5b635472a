package tern.kernel.environment;

import static tern.kernel.cache.Authority.inodeAuthority;
import static tern.kernel.cache.Discovery.gapAuthority;

import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Transition;
import tern.kernel.Turn;
import tern.kernel.cache.Freezing;
import tern.kernel.cache.Tree;
import tern.kernel.importing.Abandon;
import tern.kernel.importing.Import;

/// The handling of messages that arrive after their export was cancelled and its directory was
/// renamed or split. Such a change is possible because a cancelled export no longer locks the
/// directory.
///
/// TLA+: module `Renaming`.
public final class Renaming {
  private Renaming() {}

  /// Fails the importer's look-up of a directory that has been renamed. The exporter cancelled the
  /// export before the rename, but its cancel message is still in flight. The look-up cannot fail
  /// if its next request would go to the exporter, because the cancel message would arrive before
  /// the reply. TLA+: `FailExportDiscover`. Ceph: `Migrator::handle_export_discover`.
  public static Transition failExportDiscover(Turn turn, Event.FailExportDiscover e, Input input) {
    return renames(turn)
        .when(
            "cancel.type = \"MExportDirCancel\"",
            _ -> input instanceof Input.Mail(Message.MExportDirCancel _))
        .when(
            "m.imports[cancel.dir].state = \"DISCOVERING\"",
            m -> isDiscovering(m, e.p(), (Message.MExportDirCancel) ((Input.Mail) input).message()))
        .when("cancel.dir \\notin DOMAIN m.inodes", m -> !m.inodes().containsKey(dir(input)))
        .when(
            "p \\notin {owner[1], owner[2]}",
            m -> {
              var owner = gapAuthority(turn.rules().tree(), m, dir(input));
              return !owner.first().equals(e.p()) && !owner.second().equals(e.p());
            })
        .receive(
            e,
            input,
            Message.MExportDirCancel.class,
            (t, _, cancel) ->
                t.check(t.rules().repairs(Repair.AwaitCancel), Assertion.HandleExportDiscoverPath)
                    .then(x -> Abandon.importReverseDiscovering(x, cancel.dir())));
  }

  private static boolean isDiscovering(Mds m, Rank p, Message.MExportDirCancel cancel) {
    return m.imports().get(cancel.dir()).contains(new Import.Discovering(p, cancel.tid()));
  }

  /// Handles an acknowledgement for a cancelled export whose dirfrag has since been split or
  /// merged, and so no longer exists. TLA+: `HandleAckAfterSplit`. Ceph:
  /// `MDCache::dispatch_fragment_dir`.
  public static Transition handleAckAfterSplit(
      Turn turn, Event.HandleAckAfterSplit e, Input input) {
    boolean prepared = input instanceof Input.Mail(Message.MExportDirPrepAck _);
    boolean discovered = input instanceof Input.Mail(Message.MExportDirDiscoverAck _);
    var missing =
        prepared ? Assertion.HandleExportPrepAckDir : Assertion.HandleExportDiscoverAckDir;
    return renames(turn)
        .when(
            "Head(net[p][r]).type \\in {\"MExportDirDiscoverAck\", \"MExportDirPrepAck\"}",
            _ -> prepared || discovered)
        .when("MaySplit(mds[r], Head(net[p][r]).dir)", m -> maySplit(m, dir(input)))
        .when(
            "LocksWithout(mds[r], Head(net[p][r]).dir, p)",
            m -> locksWithout(turn.rules().tree(), m, dir(input), e.p()))
        .receive(
            e,
            input,
            Message.class,
            (t, _, _) -> t.check(t.rules().repairs(Repair.IgnoreAckForMissingDir), missing));
  }

  /// Whether dirfrag `d` may be split or merged. It must be cached, and not be freezing, frozen or
  /// being exported. The rank must not be read-only, and no rank may be failed or recovering. TLA+:
  /// `MaySplit`. Ceph: `MDCache::can_fragment`.
  private static boolean maySplit(Mds m, Dir d) {
    return m.holds(d)
        && Freezing.canAuthPin(m, d)
        && !m.exports().containsKey(d)
        && !m.readonly()
        && !m.map().isDegraded();
  }

  /// Whether this rank can lock the inode of `d` for a split while it leaves the messages of rank
  /// `p` unread. The inode's authority grants the lock once every replica holder has answered, so
  /// this rank must need no message from `p` for it. A rank that holds the inode also holds its
  /// parent dirfrag. TLA+: `LocksWithout`. Ceph: `Locker::wrlock_start`.
  private static boolean locksWithout(Tree tree, Mds m, Dir d, Rank p) {
    var owner = inodeAuthority(tree, m, d);
    return !owner.first().equals(p)
        && !owner.second().equals(p)
        && !m.dirfrag(tree.parentOf(d)).replicas().containsKey(p);
  }

  private static Turn renames(Turn turn) {
    return turn.when("Tree.settings.renames", _ -> turn.rules().settings().renames());
  }

  private static Dir dir(Input input) {
    return switch (input) {
      case Input.Mail(Message.MExportDirCancel it) -> it.dir();
      case Input.Mail(Message.MExportDirDiscoverAck it) -> it.dir();
      case Input.Mail(Message.MExportDirPrepAck it) -> it.dir();
      case Input _ -> throw new IllegalStateException("no dirfrag in " + input);
    };
  }
}
