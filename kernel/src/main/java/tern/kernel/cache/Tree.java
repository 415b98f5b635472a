package tern.kernel.cache;

import io.vavr.collection.HashMap;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import tern.kernel.Dir;

/// The directory tree, a constant of the model. The other maps follow from `parent`.
///
/// TLA+: `Parent`, `Path`, `Below`, `Toward`. Ceph: `CInode`, `CDentry` and `CDir` links.
///
/// @param parent each dirfrag's containing dirfrag, [Dir#NONE] for the root
/// @param children the dirfrags directly in each
/// @param index the same by hash: a walk down a large tree asks at every dirfrag
/// @param paths whether each name is that of its parent with one more part
public record Tree(
    TreeMap<Dir, Dir> parent,
    TreeMap<Dir, TreeSet<Dir>> children,
    HashMap<Dir, TreeSet<Dir>> index,
    boolean paths) {
  private static final TreeSet<Dir> LEAF = TreeSet.empty();

  /// The tree with these parents, children and index.
  public Tree(
      TreeMap<Dir, Dir> parent,
      TreeMap<Dir, TreeSet<Dir>> children,
      HashMap<Dir, TreeSet<Dir>> index) {
    this(
        parent,
        children,
        index,
        parent.forAll(link -> link._1.equals(Dir.ROOT) || isIn(link._1.path(), link._2.path())));
  }

  /// The tree with these parents and children.
  public Tree(TreeMap<Dir, Dir> parent, TreeMap<Dir, TreeSet<Dir>> children) {
    this(parent, children, HashMap.ofEntries(children));
  }

  private static boolean isIn(String path, String above) {
    return path.startsWith(above)
        && path.lastIndexOf('/') == (above.equals("/") ? 0 : above.length())
        && !path.endsWith("/");
  }

  /// The tree with these parents.
  public static Tree of(TreeMap<Dir, Dir> parent) {
    TreeMap<Dir, TreeSet<Dir>> children = TreeMap.empty();
    // Siblings mostly follow each other, and are entered together.
    var above = Dir.NONE;
    var siblings = TreeSet.<Dir>empty();
    for (var link : parent) {
      if (!link._2.equals(above)) {
        children = with(children, above, siblings);
        above = link._2;
        siblings = children.getOrElse(above, TreeSet.empty());
      }
      siblings = siblings.add(link._1);
    }
    return new Tree(parent, with(children, above, siblings));
  }

  private static TreeMap<Dir, TreeSet<Dir>> with(
      TreeMap<Dir, TreeSet<Dir>> children, Dir d, TreeSet<Dir> inside) {
    return inside.isEmpty() ? children : children.put(d, inside);
  }

  /// The dirfrag that contains a dirfrag. TLA+: `Parent[d]`.
  public Dir parentOf(Dir d) {
    return parent.get(d).get();
  }

  /// The dirfrags directly in a dirfrag.
  public TreeSet<Dir> childrenOf(Dir d) {
    return index.getOrElse(d, LEAF);
  }

  /// A dirfrag and all that contain it, from the root down. TLA+: `Path[d]`.
  public Vector<Dir> path(Dir d) {
    Vector<Dir> path = Vector.empty();
    for (var x = d; !x.equals(Dir.NONE); x = parentOf(x)) {
      path = path.prepend(x);
    }
    return path;
  }

  /// Whether a dirfrag is `d` or contained in it. TLA+: `d \in Path[x]`.
  public boolean isWithin(Dir x, Dir d) {
    for (var y = x; !y.equals(Dir.NONE); y = parentOf(y)) {
      if (y.equals(d)) {
        return true;
      }
    }
    return false;
  }

  /// The dirfrags strictly below `d` on the way to `x`, with `x`, from the top down; `x` must be
  /// within `d`. TLA+: `Path[x] \cap Below[d]`.
  public Vector<Dir> way(Dir d, Dir x) {
    Vector<Dir> way = Vector.empty();
    for (var y = x; !y.equals(d); y = parentOf(y)) {
      way = way.prepend(y);
    }
    return way;
  }

  /// The child of `d` on the way to `x`, which is below it. TLA+: `Toward`.
  public Dir toward(Dir d, Dir x) {
    return way(d, x).head();
  }
}
