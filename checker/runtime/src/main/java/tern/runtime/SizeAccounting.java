package tern.runtime;

import io.vavr.collection.TreeMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.runtime.wire.Bytes;

/// A rank's account of the data that a checkpoint or an export would have to carry. It decides
/// whether a write or an import fits into the [Storage#capacity].
///
/// Measuring a storage can be as costly as a checkpoint. This class therefore keeps an upper bound,
/// and measures only when that bound exceeds the capacity, at most once per tick.
final class SizeAccounting {
  /// The highest capacity. It leaves room for the directory tree in a frame of 256 MiB.
  static final long MAX_BYTES = 240L << 20;

  /// The estimated number of bytes that each journal record, and each directory within a record,
  /// occupies in addition to the application's data.
  static final int OVERHEAD = 64;

  /// The number of ticks after which a warning is repeated. A stopping rank retries on every tick.
  private static final int QUIET = 600;

  private final NodeState shared;
  private final Set<Dir> warned = new HashSet<>();

  /// The announced size of each accepted import whose contents have not arrived yet.
  private final Map<Dir, Long> reserved = new HashMap<>();

  private long ticks;
  private long stored;
  private long pending;
  private boolean measured;

  SizeAccounting(NodeState shared) {
    this.shared = shared;
  }

  static long size(TreeMap<Dir, Bytes> contents) {
    return contents.foldLeft(0L, (sum, dir) -> sum + OVERHEAD + dir._2.size());
  }

  long capacity() {
    return Math.min(shared.storage.capacity(), MAX_BYTES);
  }

  void tick() {
    measured = false;
    if (++ticks % QUIET == 0) {
      warned.clear();
    }
  }

  /// Whether the rank can take `growth` more bytes.
  boolean fits(long growth) {
    reserved.keySet().removeIf(d -> !shared.mds.imports().containsKey(d));
    long free =
        capacity() - growth - pending - reserved.values().stream().mapToLong(it -> it).sum();
    if (stored > free && !measured) {
      measured = true;
      stored = shared.storage.size(_ -> true);
    }
    return growth <= 0 || stored <= free;
  }

  /// Returns an upper bound on the size of the export of the subtree `root`.
  long exportSize(Dir root) {
    var tree = shared.rules.tree();
    return pending + shared.storage.size(d -> tree.isWithin(d, root));
  }

  /// Reserves `size` bytes for the import of the subtree `root`. If they do not fit, warns and
  /// returns false.
  boolean reserve(Dir root, Rank from, long size) {
    if (fits(size)) {
      reserved.put(root, size);
      return true;
    }
    if (warned.add(root)) {
      shared.warnings.add(
          String.format(
              Locale.ROOT,
              "%s is too full to import %s from %s: that needs %,d bytes of the %,d it may hold",
              shared.name(),
              root,
              Names.of(from),
              size,
              capacity()));
    }
    return false;
  }

  void release(Dir root) {
    reserved.remove(root);
  }

  /// Counts a record that has been submitted to the journal, and returns by how many bytes it may
  /// grow the storage.
  long submitted(JournalRecord record) {
    long growth =
        switch (record) {
          case JournalRecord.Update(var d, var update) ->
              Math.max(0, shared.storage.growth(d, update));
          case JournalRecord.Logged logged -> size(logged.contents());
          case JournalRecord.Checkpoint all -> {
            stored = size(all.contents());
            yield 0;
          }
        };
    pending += growth;
    return growth;
  }

  /// Counts a record that has been applied to the storage. `growth` is the result of [#submitted].
  void applied(long growth) {
    pending -= growth;
    stored += growth;
  }
}
