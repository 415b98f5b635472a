package tern.kernel.recovery;

import static tern.kernel.cache.Authority.subtreeRoot;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Transition;
import tern.kernel.Turn;
import tern.kernel.cache.Tree;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;
import tern.kernel.journal.Replay.Standing;

/// The action in which a rank starts a new segment of its journal.
public final class Segment {
  private Segment() {}

  /// Starts a journal segment by submitting the rank's current subtree map. TLA+: `StartSegment`.
  /// Ceph: `MDLog::start_segment`, `MDCache::create_subtree_map`.
  public static Transition startSegment(Turn turn) {
    return turn.serving()
        .when("~IsCapped(m)", m -> !m.isCapped())
        .act(t -> t.submit(subtreeMap(t.tree(), t.mds())));
  }

  private static Entry subtreeMap(Tree tree, Mds m) {
    TreeMap<Dir, Standing> dirs = TreeMap.empty();
    TreeSet<Dir> imports = TreeSet.empty();
    for (var d : m.cache().keySet()) {
      var root = subtreeRoot(tree, m, d);
      if (m.dirfrag(root).dirAuth().first().equals(m.rank())) {
        boolean doubtful = isInDoubt(m, root);
        dirs = dirs.put(d, doubtful ? Standing.AMBIGUOUS : Standing.OWNED);
        imports = doubtful ? imports.add(root) : imports;
      }
    }
    return new Entry.ESubtreeMap(dirs, imports);
  }

  /// Whether a subtree has been imported and the import may still be reversed. TLA+: `unsure` of
  /// `StartSegment`. Ceph: `Migrator::is_ambiguous_import`, `MDCache::my_ambiguous_imports`.
  public static boolean isInDoubt(Mds m, Dir root) {
    return m.ambiguousImports().containsKey(root)
        || m.imports().get(root).exists(Segment::isJournaled);
  }

  /// Whether an import has submitted its `EImportStart` entry to the journal, and has not been
  /// aborted. TLA+: `Journaled`.
  private static boolean isJournaled(Import entry) {
    return switch (entry) {
      case Import.LoggingStart _, Import.Acking _, Import.Finishing _, Import.Announcing _ -> true;
      case Import.Discovering _,
          Import.Discovered _,
          Import.Prepping _,
          Import.Prepped _,
          Import.Aborting _ ->
          false;
    };
  }
}
