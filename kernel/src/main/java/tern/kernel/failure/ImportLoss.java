package tern.kernel.failure;

import static tern.kernel.cache.Authority.bounds;
import static tern.kernel.importing.Abandon.importReverseDiscovered;
import static tern.kernel.importing.Abandon.importReverseDiscovering;
import static tern.kernel.importing.Abandon.importReversePrepping;
import static tern.kernel.importing.Conclude.importFinish;

import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.importing.Abort;
import tern.kernel.importing.Announce;
import tern.kernel.importing.Import;

/// Updates an import after another rank has failed or stopped.
final class ImportLoss {
  private ImportLoss() {}

  /// Updates the import of `d` after rank `who` has failed or stopped. If `who` is the exporter and
  /// the import was waiting for it to commit, the import's outcome is now unknown. The importer
  /// learns it from the resolve message that the exporter sends when it recovers. An exporter that
  /// has stopped never sends that message. TLA+: `ImportWithout`.
  static Step importWithout(Step t, Dir d, Rank who) {
    var e = t.mds().importOf(d);
    return e.peer().equals(who) ? withoutExporter(t, d, e) : withoutBystander(t, d, e, who);
  }

  private static Step withoutExporter(Step t, Dir d, Import entry) {
    return switch (entry) {
      case Import.Discovering _ -> importReverseDiscovering(t, d);
      case Import.Discovered _ -> importReverseDiscovered(inodeIsHere(t, d), d);
      case Import.Named e -> dirIsHere(t, d).then(x -> reverse(x, d, e));
    };
  }

  private static Step reverse(Step t, Dir d, Import.Named entry) {
    return switch (entry) {
      case Import.Prepping e -> importReversePrepping(t, d, e);
      case Import.Prepped e -> Abort.importReversePrepped(t, d, e);
      case Import.LoggingStart e -> Abort.importReverse(t, d, e);
      case Import.Acking e ->
          t.rules().repairs(Repair.FinishImportOfStopped) && hasStopped(t, e.peer())
              ? importFinish(t, d, /* notify= */ true, /* last= */ true)
              : t.with(
                  m -> m.withAmbiguousImports(m.ambiguousImports().put(d, bounds(t.tree(), m, d))));
      case Import.Finishing _ -> importFinish(t, d, /* notify= */ true, /* last= */ true);
      case Import.Announcing _, Import.Aborting _ -> t;
    };
  }

  /// Whether rank `who` left the cluster by an orderly stop, and not by a failure. The MDS map may
  /// already show it as starting, active or stopping again.
  private static boolean hasStopped(Step t, Rank who) {
    var state = t.mds().map().stateOf(who);
    return state == State.STOPPED
        || state == State.STARTING
        || state == State.ACTIVE
        || state == State.STOPPING;
  }

  private static Step withoutBystander(Step t, Dir d, Import entry, Rank who) {
    return switch (entry) {
      case Import.Discovering _, Import.Discovered _ -> t;
      case Import.Aborting e when e.bystanders().contains(who) ->
          dirIsHere(t, d).then(x -> Abort.withoutBystander(x, d, e, who));
      case Import.Announcing e when e.bystanders().contains(who) ->
          Announce.withoutBystander(t, d, e, who);
      case Import.Named e ->
          t.with(m -> m.withImport(d, e.withBystanders(e.bystanders().remove(who))));
    };
  }

  private static Step inodeIsHere(Step t, Dir d) {
    return t.check(t.mds().inodes().containsKey(d), Assertion.HandleMdsFailureOrStopInode);
  }

  private static Step dirIsHere(Step t, Dir d) {
    return t.check(t.mds().holds(d), Assertion.HandleMdsFailureOrStopDir);
  }
}
