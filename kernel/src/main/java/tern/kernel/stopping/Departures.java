package tern.kernel.stopping;

import io.vavr.collection.TreeSet;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;

/// The repair `ForgetDeparted`. One MDS map can report several departures, and a rank handles them
/// in turn. This repair first removes all of them from the lists on which those handlers act.
final class Departures {
  private Departures() {}

  /// Drops the bystanders that have left since the map `before`, and the imports that were reported
  /// by a rank whose recovery has ended. TLA+: `ForgetDepartures`.
  static Step forget(Step t, MdsMap before) {
    if (!t.rules().repairs(Repair.ForgetDeparted)) {
      return t;
    }
    var now = t.mds().map();
    var stayed = now.up().filter(q -> now.incarnationOf(q) == before.incarnationOf(q));
    return t.with(m ->
        withReportsOf(m, stayed.filter(q -> now.stateOf(q).isRecovering()))
            .withExports(m.exports().mapValues(e -> withBystandersIn(e, stayed)))
            .withImports(m.imports().mapValues(e -> withBystandersIn(e, stayed))));
  }

  private static Mds withReportsOf(Mds m, TreeSet<Rank> recovering) {
    var reports = m.recovery().otherAmbiguousImports().filterKeys(recovering::contains);
    return m.withRecovery(m.recovery().withOtherAmbiguousImports(reports));
  }

  /// Keeps only the given bystanders of an export that can still be reversed.
  private static Export withBystandersIn(Export export, TreeSet<Rank> stayed) {
    return switch (export) {
      case Export.Warning e -> e.withNotifyAckWaiting(e.notifyAckWaiting().retainAll(stayed));
      case Export.Exporting e -> e.withNotifyAckWaiting(e.notifyAckWaiting().retainAll(stayed));
      case Export.Locking _, Export.Freezable _, Export.Notified _ -> export;
    };
  }

  /// Keeps only the given bystanders of an import that has yet to notify them. An import that waits
  /// for its bystanders may end with a departure, so the handler of that departure updates it.
  private static Import withBystandersIn(Import entry, TreeSet<Rank> stayed) {
    return switch (entry) {
      case Import.Discovering _, Import.Discovered _, Import.Announcing _, Import.Aborting _ ->
          entry;
      case Import.Named e -> e.withBystanders(e.bystanders().retainAll(stayed));
    };
  }
}
