package tern.engine.store;

import java.lang.invoke.VarHandle;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A hash set of pairs of ints that assigns ids, from 1, in insertion order. Each pair takes 8
/// bytes, plus 5 to 11 in the index.
///
/// Thread-safe.
public final class PairTable {
  /// The result of a lookup for a pair that is not in the table.
  public static final int ABSENT = 0;

  /// The id of the first pair. Subtract it from an id to get an index that counts from 0.
  public static final int FIRST_ID = 1;

  /// The number of pairs for which a table with full-sized segments surely has room.
  public static final int MAX_PAIRS = 2_000_000_000;

  private final LongList pairs = new LongList();

  /// The index of the pairs, or null while a thread that holds the lock rebuilds it.
  private volatile @Nullable PairIndex index;

  public PairTable() {
    this(PairIndex.SEGMENT);
  }

  /// Creates a table whose index has segments of `segment` slots, a power of two.
  public PairTable(int segment) {
    index = new PairIndex(segment);
    pairs.add(0); // a placeholder for the id ABSENT
  }

  public static long pair(int first, int second) {
    return (long) first << 32 | (second & 0xFFFF_FFFFL);
  }

  public static int first(long pair) {
    return (int) (pair >>> 32);
  }

  public static int second(long pair) {
    return (int) pair;
  }

  /// Returns the number of pairs.
  public synchronized int size() {
    return pairs.size() - FIRST_ID;
  }

  /// Returns the pair for an id that this table has assigned.
  public long get(int id) {
    return pairs.get(id);
  }

  /// Returns the id of a pair, or [#ABSENT]. May miss a pair that another thread is adding
  /// concurrently.
  public int find(long pair) {
    var snapshot = currentIndex();
    int id = probe(snapshot, pair);
    if (id == ABSENT && snapshot != index) {
      return findAfterGrowth(pair);
    }
    return id;
  }

  /// Looks up a pair by linear probing in the given index.
  private int probe(PairIndex snapshot, long pair) {
    long hash = hash(pair);
    int[] slots = snapshot.segment(hash);
    int mask = snapshot.idMask;
    for (int slot = (int) hash; ; slot++) {
      int entry = PairIndex.entry(slots, slot);
      if (entry == PairIndex.EMPTY) {
        return ABSENT;
      }
      if (snapshot.hasTag(entry, hash) && pairs.get(entry & mask) == pair) {
        return entry & mask;
      }
    }
  }

  /// Repeats a lookup that may have failed only because the index was rebuilt during it.
  private synchronized int findAfterGrowth(long pair) {
    return probe(currentIndex(), pair);
  }

  /// Returns the index, and waits for it if it is being rebuilt.
  private PairIndex currentIndex() {
    var snapshot = index;
    return snapshot != null ? snapshot : indexAfterGrowth();
  }

  private synchronized PairIndex indexAfterGrowth() {
    return Objects.requireNonNull(index);
  }

  /// Looks up every pair of a batch. It first reads the index entries of all pairs, and then the
  /// stored pairs, so that the CPU can overlap the cache misses.
  public void find(PairBatch batch) {
    var snapshot = currentIndex();
    long[] wanted = batch.wanted;
    int[] found = batch.found;
    long[] hashes = batch.scratch;
    int size = batch.size;
    for (int i = 0; i < size; i++) {
      hashes[i] = hash(wanted[i]);
    }
    snapshot.candidates(hashes, size, found);
    long[] stored = hashes; // the hashes are no longer needed
    for (int i = 0; i < size; i++) {
      stored[i] = pairs.get(found[i]);
    }
    boolean hasGrown = snapshot != index;
    for (int i = 0; i < size; i++) {
      if (hasGrown || (found[i] != ABSENT && stored[i] != wanted[i])) {
        found[i] = find(wanted[i]);
      }
    }
  }

  /// Finds the id of every pair of a batch, adding the pairs that are missing.
  public void intern(PairBatch batch) {
    find(batch);
    for (int i = 0; i < batch.size; i++) {
      if (batch.found[i] == ABSENT) {
        batch.found[i] = intern(batch.wanted[i]);
      }
    }
  }

  public int intern(int first, int second) {
    return intern(pair(first, second));
  }

  /// Returns the id of a pair, adding the pair if it is missing.
  public int intern(long pair) {
    int known = find(pair);
    return known != ABSENT ? known : add(pair);
  }

  /// Returns the id of a pair, adding the pair if it is missing. Takes the lock immediately, which
  /// suits pairs that are probably new.
  public synchronized int add(long pair) {
    var snapshot = currentIndex();
    int known = probe(snapshot, pair);
    if (known != ABSENT) {
      return known;
    }
    int id = pairs.size();
    if (id > snapshot.capacity) {
      snapshot = grow(snapshot);
    }
    pairs.add(pair);
    snapshot.enter(hash(pair), id);
    return id;
  }

  /// Rebuilds the index from the pairs, in its own segments and some new ones. A lookup that is
  /// still reading the old index may then miss its pair, and is repeated. It cannot return a wrong
  /// id, because it compares the stored pair.
  private PairIndex grow(PairIndex snapshot) {
    var larger = snapshot.larger();
    index = null;
    VarHandle.storeStoreFence(); // a thread that sees a cleared slot must also see the null
    larger.clear();
    for (int id = FIRST_ID; id < pairs.size(); id++) {
      larger.enter(hash(pairs.get(id)), id);
    }
    index = larger;
    return larger;
  }

  private static long hash(long pair) {
    long hash = pair * 0x9E3779B97F4A7C15L;
    hash = (hash ^ (hash >>> 32)) * 0xD6E8FEB86659FD93L;
    return hash ^ (hash >>> 32);
  }

  /// Returns the number of bytes that the index would allocate if `more` pairs were added, or 0 if
  /// they fit.
  synchronized long growth(int more) {
    return (long) pairs.size() + more > currentIndex().capacity ? currentIndex().growth() : 0;
  }

  /// Returns [#MAX_PAIRS], or proportionally less for a table with smaller segments. The table has
  /// room for slightly more pairs, so that a search can finish the state it is expanding.
  public int limit() {
    return MAX_PAIRS / (PairIndex.SEGMENT / currentIndex().segmentLength);
  }

  /// Returns the table's heap usage in bytes.
  public long bytes() {
    return pairBytes() + indexBytes();
  }

  public synchronized long pairBytes() {
    return pairs.bytes();
  }

  public long indexBytes() {
    return currentIndex().bytes();
  }
}
