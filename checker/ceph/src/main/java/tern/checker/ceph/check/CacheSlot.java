package tern.checker.ceph.check;

import java.util.List;
import java.util.Optional;
import tern.checker.tlc.TlcSpec;

/// Reads and writes the entry of one case in the [TlcCache].
final class CacheSlot {
  private final TlcUse.Cached use;
  private final TlcInputs inputs;
  private final List<TlcSpec> runs;
  private final String key;

  private CacheSlot(TlcUse.Cached use, TlcInputs inputs, List<TlcSpec> runs, String key) {
    this.use = use;
    this.inputs = inputs;
    this.runs = runs;
    this.key = key;
  }

  /// Returns an accessor for the cache entry of these TLC runs, or empty if the runs cannot be
  /// cached.
  static Optional<CacheSlot> of(TlcUse use, TlcInputs inputs, List<TlcSpec> runs) {
    return use instanceof TlcUse.Cached cached
        ? inputs.key(runs).map(key -> new CacheSlot(cached, inputs, runs, key))
        : Optional.empty();
  }

  Optional<TlcCache.Entry> read() {
    return use.fresh() ? Optional.empty() : use.cache().get(key);
  }

  /// Stores a result of TLC in the cache. Stores nothing if one of TLC's input files, such as a
  /// TLA+ module, has changed since this slot was created.
  void write(TlcCache.Entry entry) {
    if (inputs.key(runs).equals(Optional.of(key))) {
      use.cache().put(key, entry);
    }
  }
}
