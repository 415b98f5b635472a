package tern.ceph.verify.check;

import java.util.List;
import java.util.Optional;
import tern.tla.tlc.TlcSpec;

/// Reads and writes the entry of one case in the [TlcCache].
record CacheSlot(TlcUse.Cached use, TlcInputs inputs, List<TlcSpec> runs, String key) {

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
