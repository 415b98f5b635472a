package tern.kernel.invariant;

import static tern.kernel.cache.Authority.authorityOf;
import static tern.kernel.cache.Freezing.isFrozen;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Tree;
import tern.kernel.cluster.Model;

/// The invariants that a dirfrag has at most one owner and at most one writer.
///
/// [Invariants] states the meaning of each.
final class OwnershipInvariants {
  private OwnershipInvariants() {}

  static boolean singleOwnerInv(Model model, TreeMap<Rank, TreeSet<Dir>> owned) {
    return areDisjoint(owned);
  }

  static boolean singleWriterInv(Model model, TreeMap<Rank, TreeSet<Dir>> writable) {
    return areDisjoint(writable);
  }

  /// Returns the dirfrags of which a serving rank considers itself the sole authority.
  static TreeSet<Dir> owned(Model model, Mds m) {
    return claimed(m, d -> owns(model.rules().tree(), m, d));
  }

  /// Returns the dirfrags that an active or stopping rank may change: it holds their authoritative
  /// copy and has not frozen them.
  static TreeSet<Dir> writable(Model model, Mds m) {
    return claimed(m, d -> m.dirfrag(d).auth() && !isFrozen(m, d));
  }

  private static TreeSet<Dir> claimed(Mds m, Predicate<Dir> claims) {
    return ServingRanks.isUp(m)
        ? TreeSet.ofAll(m.cache().keysIterator().filter(claims))
        : TreeSet.empty();
  }

  /// Whether a rank considers itself the sole authority of the cached dirfrag `d`.
  static boolean owns(Tree tree, Mds m, Dir d) {
    return authorityOf(tree, m, d).equals(DirAuth.sole(m.rank()));
  }

  private static boolean areDisjoint(TreeMap<Rank, TreeSet<Dir>> claims) {
    var all = claims.valuesIterator().foldLeft(TreeSet.<Dir>empty(), TreeSet::addAll);
    return all.size() == claims.valuesIterator().map(TreeSet::size).sum().intValue();
  }
}
