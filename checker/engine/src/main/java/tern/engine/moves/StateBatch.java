package tern.engine.moves;

import tern.engine.store.PairTable;
import tern.engine.store.VectorTree;

/// Decompresses the next states that a worker will expand. It processes all of them together, one
/// cell of the [VectorTree] at a time, so that their cache misses overlap. Not thread-safe.
public final class StateBatch {
  public static final int MAX = 64;

  private final VectorTree tree;
  final int[][] vectors;

  public StateBatch(VectorTree tree) {
    this.tree = tree;
    this.vectors = new int[MAX][tree.cells()];
  }

  /// Decompresses `count` consecutive states, of which the first has the number `from`.
  public void read(int from, int count) {
    for (int i = 0; i < count; i++) {
      tree.put(VectorTree.ROOT, tree.root().get(PairTable.FIRST_ID + from + i), vectors[i]);
    }
    for (int inner = VectorTree.ROOT + 1; inner < tree.innerCells(); inner++) {
      var table = tree.table(inner);
      int cell = tree.places + inner;
      for (int i = 0; i < count; i++) {
        tree.put(inner, table.get(vectors[i][cell]), vectors[i]);
      }
    }
  }

  /// Returns the vector of the state at `index` in the batch.
  public int[] cells(int index) {
    return vectors[index];
  }
}
