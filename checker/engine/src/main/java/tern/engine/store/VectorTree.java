package tern.engine.store;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// Stores state vectors with the tree compression of the model checker LTSmin. The elements of a
/// vector, called places, are the leaves of a binary tree, whose vertices are called cells. Each
/// inner cell has a [PairTable] that maps its two children's ids to one id. A whole vector is thus
/// represented by the two ids below the root, called its root pair, and shared parts are stored
/// once.
///
/// The places are divided into groups, each of which is one subtree. A good group has far fewer
/// combinations of ids than the system has states.
///
/// An array `cells` holds one id for each cell: first the places, then the inner cells in
/// pre-order, starting with the root. A `cell` is an index into that array, whereas `inner` counts
/// only the inner cells: `cell == places + inner`.
public final class VectorTree {
  /// The index of the root among the inner cells.
  public static final int ROOT = 0;

  /// The bit set of all inner cells.
  public static final long ALL_CELLS = -1L;

  /// The content of a cell that holds no id yet.
  private static final int UNSET = -1;

  /// The length of a state vector.
  public final int places;

  /// A set of inner cells is one `long`. If there are more than 64, each `1 << shift` consecutive
  /// cells share a bit.
  final int shift;

  // For each inner cell: the cells of its two children, and its table.
  private final int[] leftChild;
  private final int[] rightChild;
  private final PairTable[] tables;

  private final long[] ancestors;
  private int innerCount;

  /// Creates an empty store whose root divides the first `middle` places from the others.
  public VectorTree(int middle, int places) {
    this(List.of(range(0, middle), range(middle, places)));
  }

  /// Creates an empty store for state vectors of one length.
  ///
  /// @param groups at least two groups, which together hold each place once. They go alternately to
  ///   the left and right, so that nodes of one kind are spread evenly.
  public VectorTree(List<List<Integer>> groups) {
    this.places = groups.stream().mapToInt(List::size).sum();
    int lastInner = innerCells() - 1;
    // The least shift for which `lastInner >> shift` is below 64.
    this.shift = Integer.SIZE - Integer.numberOfLeadingZeros(lastInner / Long.SIZE);
    this.tables = new PairTable[innerCells()];
    this.leftChild = new int[innerCells()];
    this.rightChild = new int[innerCells()];
    this.ancestors = new long[cells()];
    build(groups);
  }

  private static List<Integer> range(int from, int to) {
    return IntStream.range(from, to).boxed().toList();
  }

  /// Builds the subtree for some groups, and returns its index in a `cells` array.
  private int build(List<List<Integer>> groups) {
    if (groups.size() == 1) {
      var group = groups.getFirst();
      int middle = (group.size() + 1) / 2;
      return group.size() == 1
          ? group.getFirst()
          : build(List.of(group.subList(0, middle), group.subList(middle, group.size())));
    }
    int inner = innerCount++;
    tables[inner] = new PairTable();
    leftChild[inner] = build(everyOther(groups, 0));
    rightChild[inner] = build(everyOther(groups, 1));
    groups.forEach(group -> group.forEach(place -> ancestors[place] |= bit(inner)));
    return places + inner;
  }

  private static <T> List<T> everyOther(List<T> list, int first) {
    return IntStream.iterate(first, i -> i < list.size(), i -> i + 2).mapToObj(list::get).toList();
  }

  /// Replaces the tables, which must be unused, by ones with segments of `segment` slots. Tests
  /// thereby reach the boundaries of segments with a small model.
  public void useSegmentsOf(int segment) {
    Arrays.setAll(tables, _ -> new PairTable(segment));
  }

  /// Returns the bit of an inner cell in a set of cells.
  public long bit(int inner) {
    return 1L << (inner >> shift);
  }

  /// Returns the number of cells: leaves plus inner cells.
  public int cells() {
    return places + innerCells();
  }

  public int innerCells() {
    return places - 1;
  }

  /// Returns a `cells` array that holds no vector yet, for [#read].
  public int[] unsetCells() {
    var cells = new int[cells()];
    Arrays.fill(cells, UNSET);
    return cells;
  }

  /// Returns the table of the tree's root, which holds the compressed form of each stored state
  /// vector.
  public PairTable root() {
    return tables[ROOT];
  }

  /// Returns the index of the root's left child in a `cells` array (one id for each vertex of the
  /// tree). The id at that index identifies all places to the left of the root together.
  public int left() {
    return leftChild[ROOT];
  }

  /// Returns the tree cells whose ids depend on the vector element at index `place`, as a bit set.
  /// They are the inner cells on the path from that leaf to the root.
  public long ancestors(int place) {
    return ancestors[place];
  }

  /// Decompresses a state vector from its root pair into `cells`. Subtrees that `cells` already
  /// holds are not decompressed again. So `cells` must either hold another vector of this tree, or
  /// come from [#unsetCells].
  public void read(long root, int[] cells) {
    readSubtree(ROOT, root, cells);
  }

  private void readSubtree(int inner, long pair, int[] cells) {
    readChild(leftChild[inner], PairTable.first(pair), cells);
    readChild(rightChild[inner], PairTable.second(pair), cells);
  }

  private void readChild(int cell, int id, int[] cells) {
    if (cells[cell] != id) {
      cells[cell] = id;
      if (cell >= places) {
        readSubtree(cell - places, tables[cell - places].get(id), cells);
      }
    }
  }

  /// Decompresses one level of the tree: writes the two ids in `pair` to `cells`, at the positions
  /// of the two children of an inner cell.
  public void put(int inner, long pair, int[] cells) {
    cells[leftChild[inner]] = PairTable.first(pair);
    cells[rightChild[inner]] = PairTable.second(pair);
  }

  /// Returns the table that maps the ids of an inner cell's two children to the cell's own id.
  public PairTable table(int inner) {
    return tables[inner];
  }

  /// Reads the ids of the two children of an inner cell from `cells`, and returns them packed into
  /// one `long`.
  public long childPair(int inner, int[] cells) {
    return PairTable.pair(cells[leftChild[inner]], cells[rightChild[inner]]);
  }

  /// Looks up a state vector, which is given in the first elements of `cells`. Returns its id in
  /// the root's table, or [PairTable#ABSENT] if it is not stored.
  public int find(int[] cells) {
    for (int inner = innerCount - 1; inner > ROOT; inner--) {
      int id = tables[inner].find(childPair(inner, cells));
      if (id == PairTable.ABSENT) {
        return PairTable.ABSENT;
      }
      cells[places + inner] = id;
    }
    return root().find(childPair(ROOT, cells));
  }

  /// Returns the heap usage of the tables below the root, in bytes.
  public long innerBytes() {
    return Arrays.stream(tables).skip(1).mapToLong(PairTable::bytes).sum();
  }

  /// Returns an upper bound on the bytes that resizing allocates while `more` vectors are added.
  public long growth(int more) {
    return Arrays.stream(tables).mapToLong(table -> table.growth(more)).sum();
  }

  /// Returns the total number of entries in the tables of all inner cells except the root.
  public long innerPairs() {
    return Arrays.stream(tables).skip(1).mapToLong(PairTable::size).sum();
  }
}
