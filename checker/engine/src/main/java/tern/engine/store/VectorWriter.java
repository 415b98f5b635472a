package tern.engine.store;

import java.util.Arrays;

/// Compresses one state vector at a time to its root pair in a [VectorTree]. Each cell has a cache
/// of recent pairs, because neighbouring states share most of their parts. Not thread-safe.
public final class VectorWriter {
  private final VectorTree tree;
  private final PairCache[] pairCaches;

  public VectorWriter(VectorTree tree) {
    this.tree = tree;
    this.pairCaches = new PairCache[tree.innerCells()];
    Arrays.setAll(pairCaches, _ -> new PairCache(tree));
  }

  /// Compresses a state vector in which some elements have changed, and returns its root pair; see
  /// [VectorTree].
  ///
  /// @param changed a bit set of the tree cells to recompute: the ancestors of the changed elements
  public long write(int[] cells, long changed) {
    for (int inner = tree.innerCells() - 1; inner > VectorTree.ROOT; inner--) {
      if ((changed & tree.bit(inner)) != 0) {
        cells[tree.places + inner] = intern(inner, tree.childPair(inner, cells));
      }
    }
    return tree.childPair(VectorTree.ROOT, cells);
  }

  /// Compresses the state vector in the first elements of `cells`, and returns its root pair.
  /// Recomputes every inner cell of the [VectorTree].
  public long write(int[] cells) {
    return write(cells, VectorTree.ALL_CELLS);
  }

  private int intern(int inner, long pair) {
    int known = pairCaches[inner].get(pair);
    if (known == PairTable.ABSENT) {
      known = tree.table(inner).intern(pair);
      pairCaches[inner].put(pair, known);
    }
    return known;
  }
}
