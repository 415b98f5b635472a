package tern.kernel.queue;

import static lombok.AccessLevel.PRIVATE;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.function.Predicate;
import lombok.With;
import tern.kernel.Dir;
import tern.kernel.Rank;

/// A rank's queued exports, and the counters that throttle and split them.
///
/// TLA+: `mds[r].exportQueue`; module `ExportQueue`. Ceph: the members of `Migrator` and
/// `export_state_t` that the components name.
///
/// @param entries the exports that wait for others to end. Ceph: `export_queue`
/// @param gen a generation number, which starts at 1 and rises whenever the queue is emptied. Ceph:
///   `export_queue_gen`
/// @param locking the number of exports in `LOCKING`. Ceph: `num_locking_exports`
/// @param exporting the total size of the exports in progress. Ceph: `total_exporting_size`
/// @param maxSize the size at which a subtree is too large to be exported whole. Ceph:
///   `max_export_size`
/// @param sizes the estimated size of each export, where it is known. Ceph: `approx_size`
/// @param parents for each export that is part of a split, the key of that split. Ceph: `parent`
/// @param splits the subtrees being exported in parts, by the id of the attempt that was split
@With(PRIVATE)
@SuppressWarnings("InvalidParam") // the comment names a field of Ceph
public record ExportQueue(
    Vector<Queued> entries,
    int gen,
    int locking,
    int exporting,
    @With int maxSize,
    TreeMap<Dir, Integer> sizes,
    TreeMap<Dir, Integer> parents,
    TreeMap<Integer, ExportBase> splits) {
  private static final int FIRST_GEN = 1;

  /// Returns an empty queue with the given size limit. TLA+: `NoQueue`.
  public static ExportQueue of(int maxSize) {
    return new ExportQueue(
        /* entries= */ Vector.empty(),
        FIRST_GEN,
        /* locking= */ 0,
        /* exporting= */ 0,
        maxSize,
        /* sizes= */ TreeMap.empty(),
        /* parents= */ TreeMap.empty(),
        /* splits= */ TreeMap.empty());
  }

  /// Whether the throttle allows the next export to start. TLA+: `Admits`.
  public boolean admits() {
    return Admission.admits(maxSize, exporting, locking);
  }

  /// Whether the export of `d` is one part of a larger subtree that is being exported in parts.
  /// TLA+: `IsPart`.
  public boolean isPart(Dir d) {
    return parents.containsKey(d);
  }

  /// Returns a copy with an export appended. TLA+: `Enqueue`. Ceph: `Migrator::export_dir_nicely`.
  public ExportQueue enqueue(Dir d, Rank dest) {
    return withEntries(entries.append(new Queued(d, dest)));
  }

  /// Returns a copy without the export at the front of the queue.
  public ExportQueue taken() {
    return withEntries(entries.tail());
  }

  /// Returns a copy with no queued exports, and with its generation number `gen` incremented. TLA+:
  /// `EmptyQueue`. Ceph: `Migrator::clear_export_queue`.
  public ExportQueue emptied() {
    return withEntries(Vector.empty()).withGen(gen + 1);
  }

  /// Returns a copy that counts one more export in `LOCKING`. TLA+: `CountLocking`, with 0.
  public ExportQueue countLocking() {
    return withLocking(locking + 1);
  }

  /// Returns a copy that counts one more export in `LOCKING`, and records `d` as one part of a
  /// larger export. `split` is the id of that larger export. TLA+: `CountLocking`.
  public ExportQueue countLocking(Dir d, int split) {
    return countLocking().withParents(parents.put(d, split));
  }

  /// Returns a copy that counts one export fewer in `LOCKING`. TLA+: `CountLocked`.
  public ExportQueue countLocked() {
    return withLocking(locking - 1);
  }

  /// Returns a copy that adds `size`, the size of the export of `d`, to the total size of the
  /// exports in progress. That size is known once the export has acquired its locks. TLA+:
  /// `CountSize`.
  public ExportQueue countSize(Dir d, int size) {
    return size == 0 ? this : withExporting(exporting + size).withSizes(sizes.put(d, size));
  }

  /// Returns a copy that records the split of an export into `n` parts. TLA+: `CountParts`. Ceph:
  /// `Migrator::dispatch_export_dir`.
  public ExportQueue countParts(Dir d, Rank dest, int split, int n) {
    var base =
        isPart(d)
            ? splits.get(split).get().plus(n)
            : new ExportBase(d, dest, n, gen, /* restart= */ false);
    return withSplits(splits.put(split, base));
  }

  /// Returns a copy that no longer counts the export of `d`. That export may have been the last
  /// running part of a larger subtree. If the rest of that subtree still has to be exported, it
  /// goes to the front of the queue. TLA+: `CountEnd`.
  ///
  /// @param success whether the export succeeded
  /// @param isHere whether this rank owns a dirfrag
  public ExportQueue countEnd(Dir d, boolean success, Predicate<Dir> isHere) {
    var ended =
        withExporting(exporting - sizes.getOrElse(d, 0))
            .withSizes(sizes.remove(d))
            .withParents(parents.remove(d));
    return isPart(d) ? ended.childExportFinish(parents.get(d).get(), success, isHere) : ended;
  }

  /// Returns a copy that records the end of one part of a subtree that is being exported in parts.
  /// TLA+: `ChildExportFinish`. Ceph: `Migrator::child_export_finish`.
  private ExportQueue childExportFinish(int split, boolean success, Predicate<Dir> isHere) {
    var base = splits.get(split).get().ended(success);
    if (base.pending() > 0) {
      return withSplits(splits.put(split, base));
    }
    var over = withSplits(splits.remove(split));
    return base.restart() && base.gen() == gen && isHere.test(base.dir())
        ? over.withEntries(entries.prepend(new Queued(base.dir(), base.dest())))
        : over;
  }
}
