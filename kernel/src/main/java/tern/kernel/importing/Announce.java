package tern.kernel.importing;

import io.vavr.collection.TreeMap;
import tern.kernel.Dir;
import tern.kernel.Internal;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.Step;

/// The phase `ANNOUNCING` of the repair `AnnounceImport`. The subtree stays frozen until every
/// bystander has its new authority, so the bounds in the notification cannot become outdated.
///
/// A bystander ends the wait with its acknowledgement, which it sends as soon as it handles the
/// notification. If it fails or stops first, the MDS map that says so ends the wait. The exporter's
/// recovery waits for the import, but the import waits for nothing of that recovery.
@Internal
public final class Announce {
  private Announce() {}

  /// Notifies the bystanders of an import that has succeeded without its exporter. An exporter that
  /// has stopped has notified them itself. TLA+: `AnnounceOutcome`.
  static Step announce(Step t, Dir d, Import.Taken e) {
    var map = t.mds().map();
    var exporter = map.stateOf(e.peer());
    boolean failed = exporter == State.FAILED || exporter.isRecovering();
    var told = e.bystanders().filter(q -> failed && map.isActiveOrStopping(q));
    var announcing =
        new Import.Announcing(
            e.peer(), e.tid(), e.bounds(), told, e.peerExports().mapValues(_ -> TreeMap.empty()));
    var notified = t.sendAll(told, Conclude.notification(t, d, e, /* wantsAck= */ true));
    return endUnlessAwaited(notified, d, announcing);
  }

  /// Stops waiting for a bystander that has acknowledged the notification or is gone. TLA+:
  /// `AnnouncedToBystander`.
  public static Step withoutBystander(Step t, Dir d, Import.Announcing e, Rank who) {
    return endUnlessAwaited(t, d, e.withBystanders(e.bystanders().remove(who)));
  }

  private static Step endUnlessAwaited(Step t, Dir d, Import.Announcing e) {
    var noted = t.with(m -> m.withImport(d, e));
    return e.bystanders().isEmpty() ? Conclude.conclude(noted, d, e, /* notify= */ false) : noted;
  }
}
