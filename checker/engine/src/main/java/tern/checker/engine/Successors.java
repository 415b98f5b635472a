package tern.checker.engine;

import java.util.Arrays;

/// Compresses the successor vectors of a chunk to their root pairs. It works in batches, one cell
/// of the [VectorTree] at a time. Each cell has a cache of recent pairs, because neighbouring
/// states share most of their parts. Not thread-safe.
final class Successors {
  private final VectorTree tree;
  private final PairCache[] pairCaches;

  /// The vectors that are waiting to be compressed.
  private final int[][] vectors;

  /// For each waiting vector, the bit set of the inner cells that must be recomputed.
  private final long[] changed = new long[PairBatch.MAX];

  private int waiting;

  /// The pairs of one cell that missed the cache. `owners` holds the index of each pair's vector.
  private final PairBatch batch = new PairBatch();

  private final int[] owners = new int[PairBatch.MAX];

  private final long[] asleepWaiting = new long[PairBatch.MAX];

  private long[] roots = new long[1 << 12];
  private long[] asleep = new long[roots.length];
  private int size;

  Successors(VectorTree tree) {
    this.tree = tree;
    this.pairCaches = new PairCache[tree.places - 1];
    Arrays.setAll(pairCaches, _ -> new PairCache());
    this.vectors = new int[PairBatch.MAX][tree.cells()];
  }

  void clear() {
    waiting = 0;
    size = 0;
  }

  /// Queues a successor vector for compression.
  ///
  /// @param changed the inner cells above the changed elements, as a bit set
  /// @param asleep the successor's sleep set
  void add(int[] cells, long changed, long asleep) {
    asleepWaiting[waiting] = asleep;
    System.arraycopy(cells, 0, vectors[waiting], 0, cells.length);
    this.changed[waiting++] = changed;
    if (waiting == PairBatch.MAX) {
      lookUp();
    }
  }

  /// Compresses all waiting vectors. Call this before [#root].
  void lookUp() {
    for (int cell = tree.places - 2; cell > VectorTree.ROOT; cell--) {
      number(cell);
    }
    if (roots.length - size < waiting) {
      roots = Arrays.copyOf(roots, 2 * roots.length);
      asleep = Arrays.copyOf(asleep, roots.length);
    }
    for (int i = 0; i < waiting; i++) {
      asleep[size] = asleepWaiting[i];
      roots[size++] = tree.below(VectorTree.ROOT, vectors[i]);
    }
    waiting = 0;
  }

  /// Computes the id of one inner cell in every waiting vector. The cell's children must be up to
  /// date.
  private void number(int cell) {
    var latest = pairCaches[cell];
    int place = tree.places + cell;
    batch.size = 0;
    for (int i = 0; i < waiting; i++) {
      if ((changed[i] >>> cell & 1) != 0) {
        long pair = tree.below(cell, vectors[i]);
        int known = latest.get(pair);
        if (known == PairTable.ABSENT) {
          owners[batch.size] = i;
          batch.add(pair);
        }
        vectors[i][place] = known;
      }
    }
    tree.table(cell).number(batch);
    for (int i = 0; i < batch.size; i++) {
      vectors[owners[i]][place] = batch.found[i];
      latest.put(batch.wanted[i], batch.found[i]);
    }
  }

  /// Returns the sleep set of the successor at `index`.
  long asleep(int index) {
    return asleep[index];
  }

  long root(int index) {
    return roots[index];
  }
}
