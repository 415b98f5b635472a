package tern.kernel.failure;

import static tern.kernel.cache.Freezing.authPinAll;
import static tern.kernel.cache.Freezing.authUnpinAll;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.environment.RemotePins;
import tern.kernel.exporting.Export;
import tern.kernel.pinning.RemotePinning;
import tern.kernel.recovery.Opening;
import tern.kernel.recovery.Recovery;
import tern.kernel.recovery.TableQueries;
import tern.kernel.session.CapExports;

/// Updates a rank's migrations and requests after another rank has failed or stopped.
public final class Loss {
  private Loss() {}

  /// Handles the failure of rank `who`. The recovery messages (resolve and rejoin) must be
  /// exchanged with that rank again. Its requests at this rank end, and this rank's requests stop
  /// waiting for it. TLA+: `HandleMdsFailure`. Ceph: `MDCache::handle_mds_failure`.
  public static Step handleMdsFailure(Step t, Rank who) {
    boolean forgets = t.rules().repairs(Repair.ForgetRejoinedCaps);
    return t.with(m -> m.withRecovery(without(m.recovery(), who)))
        .with(m -> forgets ? m.withSessionMap(m.sessionMap().withoutRejoined(who)) : m)
        .then(x -> CapExports.forgetCapExports(x, who))
        .then(x -> handleMdsFailureOrStop(x, who))
        .then(x -> RemotePinning.endSlaveRequestsOf(x, who))
        .then(x -> RemotePinning.forgetSlave(x, who))
        .then(x -> Opening.kickOpenInoPeers(x, who))
        .then(x -> TableQueries.loseTableQueries(x, who));
  }

  private static Recovery without(Recovery recovery, Rank who) {
    return recovery
        .withResolveGather(recovery.resolveGather().add(who))
        .withRejoinGather(recovery.rejoinGather().add(who))
        .withRejoinSent(recovery.rejoinSent().remove(who))
        .withRejoinAckSent(recovery.rejoinAckSent().remove(who))
        .withRejoinAckGather(recovery.rejoinAckGather().remove(who));
  }

  /// Updates all exports and imports after rank `who` has failed or stopped, then ends the requests
  /// that wait for it. Each export in `FREEZING` holds an extra auth pin meanwhile, so that no
  /// freeze completes between two cancellations. TLA+: `HandleMdsFailureOrStop`. Ceph:
  /// `Migrator::handle_mds_failure_or_stop`.
  public static Step handleMdsFailureOrStop(Step t, Rank who) {
    var exports = t.mds().exports();
    var freezing = dirs(exports.filterValues(e -> e instanceof Export.Freezing));
    return authPinAll(t, freezing)
        .foldDown(dirs(exports), (x, d) -> ExportLoss.exportWithout(x, d, who))
        .then(
            x -> x.foldDown(dirs(x.mds().imports()), (y, d) -> ImportLoss.importWithout(y, d, who)))
        .then(x -> authUnpinAll(x, freezing))
        .then(x -> RemotePins.endRequestsTo(x, who))
        .then(x ->
            x.rules().repairs(Repair.EndRequestsOfStopped)
                ? RemotePinning.endSlaveRequestsOf(x, who)
                : x);
  }

  private static TreeSet<Dir> dirs(TreeMap<Dir, ?> entries) {
    return TreeSet.ofAll(entries.keySet());
  }
}
