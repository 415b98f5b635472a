package tern.kernel.cache;

import io.vavr.collection.HashMap;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import tern.kernel.Dir;

/// The directory tree, which is a constant of the model. All other components are derived from
/// `parent`.
///
/// TLA+: `Parent`, `Path`, `Below`, `Toward`. Ceph: `CInode`, `CDentry` and `CDir` links.
///
/// @param parent the parent of each dirfrag, [Dir#NONE] for the root
/// @param children the children of each dirfrag
/// @param index `children` as a hash map, for fast walks through a large tree
/// @param paths whether every name is its parent's name plus one path component
public record Tree(
    TreeMap<Dir, Dir> parent,
    TreeMap<Dir, TreeSet<Dir>> children,
    HashMap<Dir, TreeSet<Dir>> index,
    boolean paths) {
  private static final TreeSet<Dir> LEAF = TreeSet.empty();

  /// Creates a tree, and computes the flag `paths`: whether every name extends its parent's name by
  /// one path component.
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

  /// Creates a tree, and computes the components `index` and `paths` from the arguments.
  public Tree(TreeMap<Dir, Dir> parent, TreeMap<Dir, TreeSet<Dir>> children) {
    this(parent, children, HashMap.ofEntries(children));
  }

  private static boolean isIn(String path, String above) {
    return path.startsWith(above)
        && path.lastIndexOf('/') == (above.equals("/") ? 0 : above.length())
        && !path.endsWith("/");
  }

  /// Creates a tree from the parent of each dirfrag.
  public static Tree of(TreeMap<Dir, Dir> parent) {
    TreeMap<Dir, TreeSet<Dir>> children = TreeMap.empty();
    // Siblings are usually adjacent in name order, so each run of them is added in one update.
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

  /// Returns the parent of a dirfrag, or [Dir#NONE] for the root. TLA+: `Parent[d]`.
  public Dir parentOf(Dir d) {
    return parent.get(d).get();
  }

  /// Returns the children of a dirfrag.
  public TreeSet<Dir> childrenOf(Dir d) {
    return index.getOrElse(d, LEAF);
  }

  /// Returns a dirfrag and all its ancestors, from the root down. TLA+: `Path[d]`.
  public Vector<Dir> path(Dir d) {
    Vector<Dir> path = Vector.empty();
    for (var x = d; !x.equals(Dir.NONE); x = parentOf(x)) {
      path = path.prepend(x);
    }
    return path;
  }

  /// Whether `x` is `d` or a descendant of `d`. TLA+: `d \in Path[x]`.
  public boolean isWithin(Dir x, Dir d) {
    for (var y = x; !y.equals(Dir.NONE); y = parentOf(y)) {
      if (y.equals(d)) {
        return true;
      }
    }
    return false;
  }

  /// Returns the path from `d` (exclusive) down to `x` (inclusive). `x` must be `d` or a descendant
  /// of `d`. TLA+: `Path[x] \cap Below[d]`.
  public Vector<Dir> way(Dir d, Dir x) {
    Vector<Dir> way = Vector.empty();
    for (var y = x; !y.equals(d); y = parentOf(y)) {
      way = way.prepend(y);
    }
    return way;
  }

  /// Returns the child of `d` on the path to its descendant `x`. TLA+: `Toward`.
  public Dir toward(Dir d, Dir x) {
    return way(d, x).head();
  }
}
