package tern.engine.moves;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.engine.reflect.Immutability;
import tern.engine.store.CacheSlots;
import tern.engine.store.SlowPath;

/// Remembers the results of `Copy` during the search of a state machine, each with its id in the
/// state vector. The search hands out one object for each value of a component, so the same copies
/// recur, and need be neither built nor encoded again. Each thread has its own cache, which is
/// direct-mapped, and grows with the number of misses.
@SuppressWarnings("ReferenceEquality") // a collection is recognised by its identity
public final class CopyCache {
  private static final ThreadLocal<@Nullable CopyCache> CURRENT = new ThreadLocal<>();
  private static final int MIN_BITS = 8;
  private static final int MAX_BITS = 18;

  /// The number of copies of one call that [#find] knows.
  private static final int MAX_USED = 1024;

  // How far `find` looks around its last hit. Steps are encoded in the order of their creation.
  private static final int LOOK_BACK = 2;
  private static final int LOOK_AHEAD = 6;

  private int bits = MIN_BITS;
  private @Nullable Entry[] entries = new Entry[1 << bits];
  private long misses;

  /// The copies that the latest call of the protocol has made, in order.
  private final Entry[] used = new Entry[MAX_USED];

  private int usedCount;
  private int lastFound;

  /// One copy, with the arguments that have led to it.
  static final class Entry {
    private final Object collection;
    private final Object key;
    private final Object value;
    private final Object result;

    /// The place of the vector at which the result has `id`, or -1 until it has been encoded.
    int place = -1;

    int id;

    /// Whether the copy has been asked for again, so that it pays to remember its id.
    boolean isReused;

    private Entry(Object collection, Object key, Object value, Object result) {
      this.collection = collection;
      this.key = key;
      this.value = value;
      this.result = result;
    }
  }

  /// A method of `Copy`.
  @FunctionalInterface
  public interface Operation<C, K, V> {
    C apply(C collection, K key, V value);
  }

  /// Returns the result of `operation`. Two operations on one kind of collection must differ in
  /// their `value`.
  @SuppressWarnings("unchecked") // equal arguments give a result of the same type
  public static <C, K, V> C copy(C collection, K key, V value, Operation<C, K, V> operation) {
    var cache = CURRENT.get();
    if (cache == null
        || !Immutability.isCommonContainer(collection)
        || !Immutability.isSimple(key)
        || !Immutability.isSimple(value)) {
      return operation.apply(collection, key, value);
    }
    long hash = (System.identityHashCode(collection) * 1_000_003L + key.hashCode()) * 1_000_003;
    int slot = CacheSlots.of(hash + value.hashCode(), cache.bits);
    var entry = cache.entries[slot];
    if (entry == null
        || entry.collection != collection
        || !key.equals(entry.key)
        || !value.equals(entry.value)) {
      var result = SlowPath.call(() -> operation.apply(collection, key, value));
      entry = new Entry(collection, key, value, result);
      cache.put(slot, entry);
    } else {
      entry.isReused = true;
    }
    if (entry.result != collection && cache.usedCount < MAX_USED) {
      cache.used[cache.usedCount++] = entry;
    }
    return (C) entry.result;
  }

  private void put(int slot, Entry entry) {
    entries[slot] = entry;
    if (++misses > entries.length && bits < MAX_BITS) {
      entries = new Entry[1 << ++bits];
    }
  }

  /// Runs a call of the protocol, with this as the current thread's cache.
  <T> T during(Supplier<T> call) {
    usedCount = 0;
    lastFound = 0;
    var outer = CURRENT.get();
    CURRENT.set(this);
    try {
      return SlowPath.call(call);
    } finally {
      CURRENT.set(outer);
    }
  }

  /// Returns the entry of a copy that the latest call has made, or null if it is not found nearby.
  @Nullable Entry find(@Nullable Object result) {
    int end = Math.min(usedCount, lastFound + LOOK_AHEAD);
    for (int i = Math.max(0, lastFound - LOOK_BACK); i < end; i++) {
      if (used[i].result == result) {
        lastFound = i;
        return used[i];
      }
    }
    return null;
  }
}
