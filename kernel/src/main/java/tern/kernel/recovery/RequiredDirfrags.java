package tern.kernel.recovery;

import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.cache.Tree;

/// Computes the dirfrags that a rank must keep cached because of the dirfrags that it owns.
final class RequiredDirfrags {
  private RequiredDirfrags() {}

  /// Returns the dirfrags in `own`, and their children and ancestors. Ceph:
  /// `MDCache::trim_non_auth`.
  static TreeSet<Dir> held(Tree tree, TreeSet<Dir> own) {
    return own.foldLeft(
        TreeSet.<Dir>empty(), (held, d) -> held.addAll(tree.path(d)).addAll(tree.childrenOf(d)));
  }
}
