package tern.engine.explore;

import java.util.Arrays;
import java.util.BitSet;
import tern.engine.store.PairBatch;
import tern.engine.store.PairCache;
import tern.engine.store.PairTable;
import tern.engine.store.VectorTree;

/// Collects the successor states that a worker computes for a [Chunk], and compresses their state
/// vectors with a [VectorTree]. It processes many vectors together, one cell of the tree at a time.
/// It caches recent lookups for each cell, because neighbouring states share most of their parts.
/// Not thread-safe.
final class Successors {
  private final VectorTree tree;
  private final PairCache[] pairCaches;

  /// The vectors that are waiting to be compressed.
  private final int[][] vectors;

  /// For each vector that awaits compression, a bit set of the [VectorTree] cells that must be
  /// recomputed.
  private final long[] changed = new long[PairBatch.MAX];

  private int waiting;

  /// The pairs of ids that caused a cache miss while one [VectorTree] cell was being computed. They
  /// are looked up together in that cell's table. For each pair, `owners` holds the index of the
  /// state vector that needs the result.
  private final PairBatch batch = new PairBatch();

  private final int[] owners = new int[PairBatch.MAX];

  private final long[] waitingNotes = new long[PairBatch.MAX];

  /// The successors that have been compressed, and their notes.
  private long[] roots = new long[1 << 12];

  private long[] notes = new long[roots.length];
  private int size;

  Successors(VectorTree tree) {
    this.tree = tree;
    this.pairCaches = new PairCache[tree.innerCells()];
    Arrays.setAll(pairCaches, _ -> new PairCache(tree));
    this.vectors = new int[PairBatch.MAX][tree.cells()];
  }

  void clear() {
    waiting = 0;
    size = 0;
  }

  /// Queues a successor's state vector for compression.
  ///
  /// @param changed a bit set of the [VectorTree] cells to recompute: the ancestors of the changed
  ///   elements
  /// @param note a value that the graph stores with the successor if that is new. A state machine
  ///   skips no steps, so its note is the id of the step's event, paired with any class. For any
  ///   other system, it is the successor's sleep set.
  void add(int[] cells, long changed, long note) {
    waitingNotes[waiting] = note;
    System.arraycopy(cells, 0, vectors[waiting], 0, cells.length);
    this.changed[waiting++] = changed;
    if (waiting == PairBatch.MAX) {
      compressWaiting();
    }
  }

  /// Compresses all waiting vectors. Call this before [#root].
  void compressWaiting() {
    for (int inner = tree.innerCells() - 1; inner > VectorTree.ROOT; inner--) {
      computeCell(inner);
    }
    if (roots.length - size < waiting) {
      roots = Arrays.copyOf(roots, 2 * roots.length);
      notes = Arrays.copyOf(notes, roots.length);
    }
    for (int i = 0; i < waiting; i++) {
      notes[size] = waitingNotes[i];
      roots[size++] = tree.childPair(VectorTree.ROOT, vectors[i]);
    }
    waiting = 0;
  }

  /// Computes one inner cell of the [VectorTree] for all queued vectors. The cell's children must
  /// already be computed.
  private void computeCell(int inner) {
    var pairCache = pairCaches[inner];
    int cell = tree.places + inner;
    long bit = tree.bit(inner);
    batch.size = 0;
    for (int i = 0; i < waiting; i++) {
      if ((changed[i] & bit) != 0) {
        long pair = tree.childPair(inner, vectors[i]);
        int known = pairCache.get(pair);
        if (known == PairTable.ABSENT) {
          owners[batch.size] = i;
          batch.add(pair);
        }
        vectors[i][cell] = known;
      }
    }
    tree.table(inner).intern(batch);
    for (int i = 0; i < batch.size; i++) {
      vectors[owners[i]][cell] = batch.found[i];
      pairCache.put(batch.wanted[i], batch.found[i]);
    }
  }

  /// Returns the [note][#add] of the successor at `index`.
  long note(int index) {
    return notes[index];
  }

  /// Returns a copy of a state machine's successors, with their events.
  RecordedSteps.OfChunk asRecorded(int[] ends, BitSet optional) {
    var events = new int[size];
    Arrays.setAll(events, step -> (int) notes[step]);
    return new RecordedSteps.OfChunk(ends, Arrays.copyOf(roots, size), events, optional);
  }

  long root(int index) {
    return roots[index];
  }
}
