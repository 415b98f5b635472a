package tern.kernel.invariant;

import io.vavr.collection.TreeMap;
import tern.kernel.Mds;
import tern.kernel.cluster.Model;
import tern.kernel.exporting.Export;

/// What the exporter goes by is so, and it goes on.
final class QueueInvariants {
  private QueueInvariants() {}

  /// The counters of the exporter are exact: the exports in LOCKING, the total size of the others,
  /// and the parts of each split that have not ended. No export past LOCKING counts as smaller than
  /// its root.
  ///
  /// Without it: too many exports begin at once, or none any more.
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

  /// A rank without an export in progress has none in its queue that could begin.
  ///
  /// Without it: a queued export waits until something else happens.
  static boolean queueMovesInv(Model model, Mds m) {
    var queue = m.exportQueue();
    return !m.exports().isEmpty() || queue.entries().isEmpty() || !queue.admits();
  }
}
