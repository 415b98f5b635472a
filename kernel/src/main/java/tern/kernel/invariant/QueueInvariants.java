package tern.kernel.invariant;

import io.vavr.collection.TreeMap;
import tern.kernel.Mds;
import tern.kernel.Repair;
import tern.kernel.cluster.Model;
import tern.kernel.exporting.Export;

/// The invariants that an exporter's counters are exact, and that its export queue does not stall.
///
/// [Invariants] states the meaning of each.
final class QueueInvariants {
  private QueueInvariants() {}

  static boolean queueAccountedInv(Model model, Mds m) {
    var queue = m.exportQueue();
    var locking = m.exports().filterValues(Export.Locking.class::isInstance).keySet();
    TreeMap<Integer, Integer> parts =
        queue
            .parents()
            .valuesIterator()
            .foldLeft(TreeMap.empty(), (all, split) -> all.put(split, 1, Integer::sum));
    return queue.locking() == locking.size()
        && m.exports().keySet().removeAll(locking).containsAll(queue.sizes().keySet())
        && queue.exporting() == queue.sizes().values().sum().intValue()
        && m.exports()
            .keySet()
            .removeAll(locking)
            .forAll(d -> queue.sizes().getOrElse(d, 0) >= model.rules().sizes().getOrElse(d, 0))
        && m.exports().keySet().containsAll(queue.parents().keySet())
        && queue.splits().mapValues(base -> base.pending()).equals(parts);
  }

  static boolean queueMovesInv(Model model, Mds m) {
    var queue = m.exportQueue();
    return !m.exports().isEmpty()
        || queue.entries().isEmpty()
        || !queue.admits()
        || (model.rules().repairs(Repair.ResumeAfterCancel) && m.map().isDegraded());
  }
}
