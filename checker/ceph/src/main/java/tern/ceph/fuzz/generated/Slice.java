package tern.ceph.fuzz.generated;

import io.vavr.Tuple2;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.cache.Tree;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// A small part of the directory tree: a set of directories with all their ancestors. The kernel's
/// invariants are quick to check on a model and ranks that are restricted to a slice.
record Slice(TreeSet<Dir> dirs) {
  static Slice of(Tree tree, Iterable<Dir> some) {
    var dirs = TreeSet.of(Dir.ROOT);
    for (var dir : some) {
      for (var d = dir; !dirs.contains(d); d = tree.parentOf(d)) {
        dirs = dirs.add(d);
      }
    }
    return new Slice(dirs);
  }

  /// Returns the directories whose entries differ between two states of a rank.
  static Set<Dir> changed(Mds before, Mds after) {
    var dirs = new HashSet<Dir>();
    addChanged(before.cache(), after.cache(), dirs);
    addChanged(before.inodes(), after.inodes(), dirs);
    addChanged(before.durable(), after.durable(), dirs);
    return dirs;
  }

  /// Adds the keys whose entries differ. Persistent maps share untouched entries, so comparing
  /// identities is enough.
  @SuppressWarnings("ReferenceEquality")
  private static <V> void addChanged(TreeMap<Dir, V> before, TreeMap<Dir, V> after, Set<Dir> dirs) {
    if (before == after) {
      return;
    }
    // Merge the two maps, which are sorted by key.
    var rest = before.iterator();
    var old = nextOrNull(rest);
    for (var entry : after) {
      while (old != null && old != entry && keyOf(old).compareTo(keyOf(entry)) <= 0) {
        dirs.add(keyOf(old));
        old = nextOrNull(rest);
      }
      if (old == entry) {
        old = nextOrNull(rest);
      } else {
        dirs.add(keyOf(entry));
      }
    }
    for (; old != null; old = nextOrNull(rest)) {
      dirs.add(keyOf(old));
    }
  }

  private static Dir keyOf(Tuple2<Dir, ?> entry) {
    return entry._1;
  }

  private static <T> @Nullable T nextOrNull(Iterator<T> iterator) {
    return iterator.hasNext() ? iterator.next() : null;
  }

  /// Returns all directories of the subtrees that a rank is exporting or importing.
  static List<Dir> migrating(Tree tree, Mds m) {
    var dirs = m.exports().keysIterator().concat(m.imports().keysIterator()).toJavaList();
    for (int i = 0; i < dirs.size(); i++) {
      tree.childrenOf(dirs.get(i)).forEach(dirs::add);
    }
    return dirs;
  }

  Model cut(Model model) {
    return new Model(
        model.shape(),
        model.bounds(),
        model.rules().withTree(Tree.of(cut(model.rules().tree().parent()))));
  }

  Mds cut(Mds m) {
    return m.withCache(cut(m.cache()))
        .withInodes(cut(m.inodes()))
        .withDurable(cut(m.durable()))
        .withExports(m.exports().filterKeys(dirs::contains))
        .withImports(m.imports().filterKeys(dirs::contains))
        .withLocked(m.locked().filterKeys(dirs::contains));
  }

  private <V> TreeMap<Dir, V> cut(TreeMap<Dir, V> all) {
    return dirs.foldLeft(
        TreeMap.empty(), (some, d) -> all.get(d).map(it -> some.put(d, it)).getOrElse(some));
  }

  /// Returns the ranks whose states are needed to check the invariants on this slice. They are the
  /// ranks that hold one of its directories, the rank that owns the root, and the ranks that have
  /// restarted or are not active.
  TreeMap<Rank, Mds> holders(Cluster cluster) {
    var homes = dirs.filter(d -> !d.equals(Dir.ROOT) && home(d).equals(d)).toJavaList();
    return cluster
        .mds()
        .filterValues(m ->
            m.rank().equals(Rank.ROOT)
                || homes.isEmpty()
                || m.incarnation() > 1
                || m.halted()
                || holdsAny(m, homes)
                || m.state() != MdsMap.State.ACTIVE);
  }

  private static boolean holdsAny(Mds m, List<Dir> homes) {
    for (var home : homes) {
      if (m.holds(home)) {
        return true;
      }
    }
    return false;
  }

  /// Returns the top-level directory that contains `d`.
  static Dir home(Dir d) {
    int end = d.path().indexOf('/', 1);
    return end < 0 ? d : new Dir(d.path().substring(0, end));
  }
}
