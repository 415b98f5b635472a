package tern.kernel.invariant;

import io.vavr.collection.TreeMap;
import tern.kernel.Mds;
import tern.kernel.Repair;
import tern.kernel.cluster.Model;
import tern.kernel.exporting.Export;

/// The invariants that an exporter's counters are exact, and that its export queue does not stall.
final class QueueInvariants {
  private QueueInvariants() {}

  /// The exporter's counters are exact: the number of exports in LOCKING, the total size of the
  /// other exports, and the unfinished parts of each split export. An export past LOCKING counts at
  /// least the size of its root dirfrag.
  ///
  /// Without it: too many exports run at the same time, or no export starts again.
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

  /// If a rank has no export in progress, its queue holds no export that could begin. With the
  /// repair ResumeAfterCancel, the queue may wait for the end of a recovery, since no export can
  /// begin before that.
  ///
  /// Without it: a queued export waits until an unrelated event processes the queue.
  static boolean queueMovesInv(Model model, Mds m) {
    var queue = m.exportQueue();
    return !m.exports().isEmpty()
        || queue.entries().isEmpty()
        || !queue.admits()
        || (model.rules().repairs(Repair.ResumeAfterCancel) && m.map().isDegraded());
  }
}
