package tern.kernel.exporting;

import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Repair;
import tern.kernel.Rules;
import tern.kernel.cache.Dirfrag.Flag;
import tern.kernel.queue.Nesting;

/// An adapter that presents a rank's cache as a directory tree, which [tern.kernel.queue.Split]
/// searches to divide a large export into parts.
record HeldTree(Rules rules, Mds mds) implements Nesting {
  /// Returns the children that the search visits. With the repair `SkipEmptyParts`, it visits an
  /// empty one only if that is being exported. TLA+: `Searched`.
  @Override
  public TreeSet<Dir> nested(Dir d) {
    return rules.repairs(Repair.SkipEmptyParts)
        ? children(d).filter(x -> !mds.dirfrag(x).isEmpty() || busy(x))
        : children(d);
  }

  /// Returns the cached children of `d` that are not subtree roots. TLA+: `Nested`.
  TreeSet<Dir> children(Dir d) {
    return rules.tree().childrenOf(d).filter(x -> mds.holds(x) && !mds.dirfrag(x).isSubtreeRoot());
  }

  @Override
  public int size(Dir d) {
    return rules.sizes().get(d).get();
  }

  @Override
  public boolean busy(Dir d) {
    return mds.dirfrag(d).state().contains(Flag.EXPORTING);
  }
}
