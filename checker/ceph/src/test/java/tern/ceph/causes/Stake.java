package tern.ceph.causes;

import io.vavr.Tuple;
import io.vavr.collection.TreeMap;
import org.jspecify.annotations.Nullable;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.cache.Authority;
import tern.kernel.cache.Tree;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.journal.Replay;

/// A rank's stake in a dirfrag, by its journal with all submitted entries. It is the part of
/// `ManyMigrations` that one rank can see.
enum Stake {
  /// The journal does not have the dirfrag.
  NONE,
  /// The outcome of an import is unknown.
  DOUBT,
  /// Another rank has claimed a replayed import, whose `Abort` is not submitted yet.
  CONCEDED,
  /// An import has succeeded, but its `Finish` is not submitted yet.
  TAKEN,
  /// The journal owns the dirfrag.
  OWNED,
  /// The journal owns the dirfrag, and its data have been sent to an importer.
  SENT;

  /// Returns a rank's stake in each dirfrag of the tree.
  static TreeMap<Dir, Stake> all(Tree tree, Mds m) {
    var journal = Replay.replayed(tree, m).standing();
    return tree.parent()
        .map((d, _) ->
            Tuple.of(
                d,
                switch (journal.getOrElse(d, null)) {
                  case null -> NONE;
                  case AMBIGUOUS -> ofImport(tree, m, d);
                  case OWNED -> exportAround(tree, m, d) instanceof Export.Exporting ? SENT : OWNED;
                }));
  }

  private static Stake ofImport(Tree tree, Mds m, Dir d) {
    if (m.state().isRecovering() && !namesItselfFirst(tree, m, d)) {
      return CONCEDED;
    }
    var entry = importAround(tree, m, d);
    return entry instanceof Import.Finishing || entry instanceof Import.Announcing ? TAKEN : DOUBT;
  }

  static boolean namesItselfFirst(Tree tree, Mds m, Dir d) {
    return m.holds(d) && Authority.authorityOf(tree, m, d).first().equals(m.rank());
  }

  static @Nullable Export exportAround(Tree tree, Mds m, Dir d) {
    return m.holds(d) ? m.exports().getOrElse(Authority.subtreeRoot(tree, m, d), null) : null;
  }

  static @Nullable Import importAround(Tree tree, Mds m, Dir d) {
    return m.holds(d) ? m.imports().getOrElse(Authority.subtreeRoot(tree, m, d), null) : null;
  }
}
