package tern.checker.engine;

import java.util.Arrays;

/// Stores state vectors with the tree compression of the model checker LTSmin. The elements of a
/// vector, called places, are the leaves of a binary tree, whose vertices are called cells. Each
/// inner cell has a [PairTable] that maps its two children's ids to one id. A whole vector is thus
/// represented by the two ids below the root, called its root pair, and shared parts are stored
/// once.
///
/// The root's left subtree covers the values of the system's nodes, so its id identifies their
/// combination.
///
/// An array `cells` holds one id for each cell: first the places, then the inner cells in
/// pre-order, starting with the root.
final class VectorTree {
  /// The index of the root among the inner cells.
  static final int ROOT = 0;

  final int places;

  /// A set of inner cells is one `long`. If there are more than 64, each `1 << shift` consecutive
  /// cells share a bit.
  final int shift;

  private final int[] left;
  private final int[] right;
  private final PairTable[] tables;
  private final long[] above;
  private int inner;

  /// Creates an empty store for state vectors of one length.
  ///
  /// @param nodes the number of vector elements that hold node values
  /// @param places the length of the vector, at least `nodes + 1`
  VectorTree(int nodes, int places) {
    this.places = places;
    this.shift = Integer.SIZE - Integer.numberOfLeadingZeros((places - 2) / Long.SIZE);
    this.tables = new PairTable[places - 1];
    this.left = new int[places - 1];
    this.right = new int[places - 1];
    this.above = new long[2 * places - 1];
    build(0, nodes, places);
  }

  private int build(int from, int middle, int to) {
    int cell = inner++;
    tables[cell] = new PairTable();
    left[cell] = half(from, middle);
    right[cell] = half(middle, to);
    for (int place = from; place < to; place++) {
      above[place] |= bit(cell);
    }
    return places + cell;
  }

  private int half(int from, int to) {
    return to - from == 1 ? from : build(from, (from + to + 1) / 2, to);
  }

  /// Returns the bit of an inner cell in a set of cells.
  long bit(int cell) {
    return 1L << (cell >> shift);
  }

  /// Returns the number of cells: leaves plus inner cells.
  int cells() {
    return 2 * places - 1;
  }

  /// Returns the table of the tree's root, which holds the compressed form of each stored state
  /// vector.
  PairTable root() {
    return tables[ROOT];
  }

  /// Returns the index of the root's left child in a `cells` array (one id for each vertex of the
  /// tree). The id at that index identifies the local states of all nodes of the system together.
  int left() {
    return left[ROOT];
  }

  /// Returns the tree cells whose ids depend on the vector element at index `place`, as a bit set.
  /// They are the inner cells on the path from that leaf to the root.
  long above(int place) {
    return above[place];
  }

  /// Decompresses a state vector from its root pair into `cells`. Subtrees that `cells` already
  /// holds are not decompressed again. So `cells` must either hold another vector of this tree, or
  /// be filled with -1.
  void read(long root, int[] cells) {
    read(ROOT, root, cells);
  }

  private void read(int cell, long pair, int[] cells) {
    readHalf(left[cell], PairTable.first(pair), cells);
    readHalf(right[cell], PairTable.second(pair), cells);
  }

  private void readHalf(int cell, int number, int[] cells) {
    if (cells[cell] != number) {
      cells[cell] = number;
      if (cell >= places) {
        read(cell - places, tables[cell - places].get(number), cells);
      }
    }
  }

  /// Decompresses one level of the tree: writes the two ids in `pair` to `cells`, at the positions
  /// of the two children of `cell`.
  void put(int cell, long pair, int[] cells) {
    cells[left[cell]] = PairTable.first(pair);
    cells[right[cell]] = PairTable.second(pair);
  }

  /// Returns the table that maps the ids of an inner cell's two children to the cell's own id.
  PairTable table(int cell) {
    return tables[cell];
  }

  /// Reads the ids of the two children of `cell` from `cells`, and returns them packed into one
  /// `long`.
  long below(int cell, int[] cells) {
    return PairTable.pair(cells[left[cell]], cells[right[cell]]);
  }

  /// Looks up a state vector, which is given in the first elements of `cells`. Returns its id in
  /// the root's table, or [PairTable#ABSENT] if it is not stored.
  int find(int[] cells) {
    for (int cell = inner - 1; cell > ROOT; cell--) {
      int number = tables[cell].find(below(cell, cells));
      if (number == PairTable.ABSENT) {
        return PairTable.ABSENT;
      }
      cells[places + cell] = number;
    }
    return root().find(below(ROOT, cells));
  }

  /// Returns the heap usage of the tables below the root, in bytes.
  long innerBytes() {
    return Arrays.stream(tables).skip(1).mapToLong(PairTable::bytes).sum();
  }

  /// Returns an upper bound on the bytes that resizing allocates while `more` vectors are added.
  long growth(int more) {
    return Arrays.stream(tables).mapToLong(table -> table.growth(more)).sum();
  }

  /// Returns the total number of entries in the tables of all inner cells except the root.
  long innerPairs() {
    return Arrays.stream(tables).skip(1).mapToLong(PairTable::size).sum();
  }
}
