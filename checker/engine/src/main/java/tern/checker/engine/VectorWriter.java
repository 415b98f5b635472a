package tern.checker.engine;

import java.util.Arrays;

/// Compresses one state vector at a time to its root pair in a [VectorTree]. Each cell has a cache
/// of recent pairs, because neighbouring states share most of their parts. Not thread-safe.
final class VectorWriter {
  private final VectorTree tree;
  private final PairCache[] pairCaches;

  VectorWriter(VectorTree tree) {
    this.tree = tree;
    this.pairCaches = new PairCache[tree.places - 1];
    Arrays.setAll(pairCaches, unused -> new PairCache());
  }

  /// Compresses a state vector in which some elements have changed, and returns its root pair; see
  /// [VectorTree].
  ///
  /// @param changed a bit set of the tree cells to recompute: the ancestors of the changed elements
  long write(int[] cells, long changed) {
    for (long rest = changed & ~1L; rest != 0; ) {
      int cell = 63 - Long.numberOfLeadingZeros(rest);
      rest ^= 1L << cell;
      cells[tree.places + cell] = number(cell, tree.below(cell, cells));
    }
    return tree.below(VectorTree.ROOT, cells);
  }

  /// Compresses the state vector in the first elements of `cells`, and returns its root pair.
  /// Recomputes every inner cell of the [VectorTree].
  long write(int[] cells) {
    long all = 0;
    for (int place = 0; place < tree.places; place++) {
      all |= tree.above(place);
    }
    return write(cells, all);
  }

  private int number(int cell, long pair) {
    int known = pairCaches[cell].get(pair);
    if (known == PairTable.ABSENT) {
      known = tree.table(cell).number(pair);
      pairCaches[cell].put(pair, known);
    }
    return known;
  }
}
