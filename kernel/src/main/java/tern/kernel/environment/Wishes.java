package tern.kernel.environment;

import tern.kernel.Dir;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Rules;
import tern.kernel.Transition;
import tern.kernel.Turn;
import tern.kernel.cache.Authority;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag.Flag;
import tern.kernel.cache.Freezing;
import tern.kernel.cache.Trimming;
import tern.kernel.exporting.Dispatch;
import tern.kernel.exporting.EmptyImport;
import tern.kernel.exporting.Queueing;
import tern.kernel.exporting.Refusals;
import tern.kernel.stopping.Shutdown;

/// The optional actions of the balancer and the administrator, and cache trimming.
public final class Wishes {
  private Wishes() {}

  /// Starts an export of `d` to rank `p`, as the balancer would. TLA+: `ExportDir`. Ceph:
  /// `Migrator::export_dir`.
  public static Transition exportDir(Turn turn, Dir d, Rank p) {
    return turn.idle()
        .when(
            "<<r, d, p>> \\in Tree.exports",
            m -> turn.rules().exports().contains(new Rules.Wish(m.rank(), d, p)))
        .when("d \\in Held(m)", m -> m.holds(d))
        .when("m.cache[d].auth", m -> m.dirfrag(d).auth())
        .when("MayExport(m, d, p)", m -> Refusals.mayExport(turn.rules(), m, d, p))
        .act(t -> Dispatch.startExport(t, d, p));
  }

  /// Queues an export of `d` to rank `p`, to start when the throttle allows. TLA+:
  /// `ExportDirNicely`. Ceph: `Migrator::export_dir_nicely`.
  public static Transition exportDirNicely(Turn turn, Dir d, Rank p) {
    return active(turn)
        .when(
            "<<r, d, p>> \\in Tree.exports",
            m -> turn.rules().exports().contains(new Rules.Wish(m.rank(), d, p)))
        .when("d \\in Held(m)", m -> m.holds(d))
        .when("m.cache[d].auth", m -> m.dirfrag(d).auth())
        .act(t -> Queueing.enqueue(t, d, p));
  }

  /// Discards the queued exports, as the balancer does before it decides again. TLA+:
  /// `ClearExportQueue`. Ceph: `Migrator::clear_export_queue`.
  public static Transition clearExportQueue(Turn turn) {
    return active(turn).act(t -> t.with(m -> m.withExportQueue(m.exportQueue().emptied())));
  }

  /// Changes the size limit for exports. The new limit may allow a queued export to start, but Ceph
  /// Nautilus does not check for that. TLA+: `HandleConfChange`. Ceph:
  /// `Migrator::handle_conf_change`.
  public static Transition handleConfChange(Turn turn, int maxSize) {
    return turn.idle()
        .when("n # mds[r].exportQueue.maxSize", m -> m.exportQueue().maxSize() != maxSize)
        .act(t -> {
          var resized = t.with(m -> m.withExportQueue(m.exportQueue().withMaxSize(maxSize)));
          return t.rules().repairs(Repair.ResumeAfterResize)
              ? Queueing.maybeDoQueuedExport(resized)
              : resized;
        });
  }

  /// Makes `d` the root of a subtree that does not merge, because the administrator has pinned it
  /// to its owner. TLA+: `PinSubtree`. Ceph: `MDBalancer::handle_export_pins`.
  public static Transition pinSubtree(Turn turn, Dir d) {
    var pin = turn.rules().settings().exportPins().get(d);
    return mayRepin(turn, d)
        .when("~IsAux(m, d)", m -> !m.dirfrag(d).state().contains(Flag.AUXSUBTREE))
        .when(
            "d \\in DOMAIN Tree.settings.exportPins => ExportPin(d) = r",
            m -> pin.forAll(m.rank()::equals))
        .act(t ->
            Authority.adjustSubtreeAuth(
                t.with(m -> m.withDirfrag(d, f -> f.flag(Flag.AUXSUBTREE))),
                d,
                DirAuth.sole(t.mds().rank())));
  }

  /// Lets the subtree `d` merge again, because the administrator has removed its pin. TLA+:
  /// `UnpinSubtree`. Ceph: `MDBalancer::handle_export_pins`.
  public static Transition unpinSubtree(Turn turn, Dir d) {
    var pin = turn.rules().settings().exportPins().get(d);
    return mayRepin(turn, d)
        .when("IsAux(m, d)", m -> m.dirfrag(d).state().contains(Flag.AUXSUBTREE))
        .when("d \\notin DOMAIN Tree.settings.exportPins", _ -> pin.isEmpty())
        .act(t ->
            Authority.trySubtreeMerge(
                t.with(m -> m.withDirfrag(d, f -> f.unflag(Flag.AUXSUBTREE))), d));
  }

  private static Turn mayRepin(Turn turn, Dir d) {
    return turn.serving().when("MayRepin(m, d)", m -> m.holds(d) && Freezing.canAuthPin(m, d));
  }

  /// Makes the rank read-only after a refused write, so that it starts no further export or import.
  /// TLA+: `ForceReadonly`. Ceph: `MDCache::force_readonly`.
  public static Transition forceReadonly(Turn turn) {
    return turn.serving()
        .when("~mds[r].readonly", m -> !m.readonly())
        .act(t -> {
          var readonly = t.with(m -> m.withReadonly(true));
          return Shutdown.hindersStop(t.rules(), readonly.mds()) ? readonly.halt() : readonly;
        });
  }

  /// Drops an unused replica of a subtree root. TLA+: `TrimDirfrag`. Ceph: `MDCache::trim`.
  public static Transition trimDirfrag(Turn turn, Dir d) {
    return active(turn)
        .when("MayTrimDirfrag(mds[r], d)", m -> Trimming.mayTrimDirfrag(turn.rules().tree(), m, d))
        .act(t -> Trimming.trimDirfragNow(t, d));
  }

  /// Drops an unused replica of an inode. TLA+: `TrimInode`. Ceph: `MDCache::trim`.
  public static Transition trimInode(Turn turn, Dir d) {
    return active(turn)
        .when("MayTrimInode(mds[r], d)", m -> Trimming.mayTrimInode(turn.rules(), m, d))
        .act(t -> Trimming.trimInodeNow(t, d));
  }

  /// Exports an empty subtree to the authority of its inode. TLA+: `TrimEmptyImport`. Ceph:
  /// `MDCache::trim`, `Migrator::export_empty_import`.
  public static Transition trimEmptyImport(Turn turn, Dir d) {
    var rules = turn.rules();
    return active(turn)
        .when("MayTrimEmptyImport(mds[r], d)", m -> EmptyImport.mayTrimEmptyImport(rules, m, d))
        .act(t -> EmptyImport.exportEmptyImport(t, d));
  }

  private static Turn active(Turn turn) {
    return turn.idle().when("State(mds[r]) = \"active\"", m -> m.state() == State.ACTIVE);
  }
}
