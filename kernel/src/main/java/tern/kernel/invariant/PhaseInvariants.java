package tern.kernel.invariant;

import static tern.kernel.cache.Authority.authorityOf;
import static tern.kernel.cache.Authority.subtreeRoot;

import io.vavr.collection.TreeMap;
import org.jspecify.annotations.Nullable;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Freezing;
import tern.kernel.cache.Tree;
import tern.kernel.cluster.Model;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;

/// The invariants that the authority and the freeze of a subtree match the phase of its migration.
///
/// [Invariants] states the meaning of each.
final class PhaseInvariants {
  private PhaseInvariants() {}

  static boolean authBitInv(Model model, Mds m) {
    var tree = model.rules().tree();
    return m.cache()
        .forAll(entry -> {
          var root = subtreeRoot(tree, m, entry._1);
          boolean first = m.dirfrag(root).dirAuth().first().equals(m.rank());
          return entry._2.auth() == (first || isLeaving(m, root));
        });
  }

  private static boolean isLeaving(Mds m, Dir root) {
    return m.exports()
        .get(root)
        .exists(e -> e instanceof Export.LoggingFinish || e instanceof Export.Notifying);
  }

  static boolean dirAuthByPhaseInv(Model model, Mds m) {
    var tree = model.rules().tree();
    return m.exports().forAll(entry -> exportMatchesPhase(tree, m, entry._1, entry._2))
        && m.imports().forAll(entry -> importMatchesPhase(tree, m, entry._1, entry._2));
  }

  private static boolean exportMatchesPhase(Tree tree, Mds m, Dir d, Export export) {
    return hasPair(m, d, exporterPair(m.rank(), export)) && isBack(tree, m, d, export);
  }

  private static boolean importMatchesPhase(Tree tree, Mds m, Dir d, Import entry) {
    return hasPair(m, d, importerPair(m.rank(), entry)) && isGivenBack(tree, m, d, entry);
  }

  /// Checks that an export in `CANCELLING` has left this rank as the sole authority of `d`, which
  /// may have merged into an enclosing subtree. True for any other phase.
  private static boolean isBack(Tree tree, Mds m, Dir d, Export export) {
    return !(export instanceof Export.Cancelling)
        || (m.holds(d) && authorityOf(tree, m, d).equals(DirAuth.sole(m.rank())));
  }

  /// Checks that an import in `ABORTING` has left the exporter as the sole authority of `d`, which
  /// may have merged into an enclosing subtree. True for any other phase.
  private static boolean isGivenBack(Tree tree, Mds m, Dir d, Import entry) {
    return !(entry instanceof Import.Aborting)
        || (m.holds(d) && authorityOf(tree, m, d).equals(DirAuth.sole(entry.peer())));
  }

  /// Whether `d` is cached with this authority pair. True if no pair is required.
  private static boolean hasPair(Mds m, Dir d, @Nullable DirAuth pair) {
    return pair == null || m.cache().get(d).exists(f -> f.dirAuth().equals(pair));
  }

  /// Returns the authority pair that the exporter `r` must have, or null if the phase requires no
  /// particular pair.
  private static @Nullable DirAuth exporterPair(Rank r, Export export) {
    return switch (export) {
      case Export.Locking _, Export.Freezable _, Export.Cancelling _ -> null;
      case Export.Prepping _, Export.Warning _ -> new DirAuth(r, r);
      case Export.Exporting e -> new DirAuth(r, e.peer());
      case Export.LoggingFinish e -> new DirAuth(e.peer(), r);
      case Export.Notifying e -> new DirAuth(e.peer(), r);
    };
  }

  /// Returns the authority pair that the importer `r` must have, or null if the phase requires no
  /// particular pair.
  private static @Nullable DirAuth importerPair(Rank r, Import entry) {
    return switch (entry) {
      case Import.Discovering _, Import.Discovered _, Import.Prepping _, Import.Aborting _ -> null;
      case Import.Prepped i -> new DirAuth(i.peer(), r);
      case Import.LoggingStart i -> new DirAuth(r, i.peer());
      case Import.Acking i -> new DirAuth(r, i.peer());
      case Import.Finishing _, Import.Announcing _ -> new DirAuth(r, r);
    };
  }

  static boolean frozenUntouchedInv(Model model, TreeMap<Rank, FreezeView> ranks) {
    return ranks.forAll(exporter ->
        exporter._2.rootsFrozen()
            && ranks
                .valuesIterator()
                .forAll(other -> other.runsNoRequestIn(exporter._2, exporter._1)));
  }

  static boolean frozenUnpinnedInv(Model model, Mds m) {
    return m.cache().forAll(entry -> entry._2.authPins() == 0 || !Freezing.isFrozen(m, entry._1));
  }

  static boolean committedExportInv(Model model, Mds m) {
    return m.exports()
        .forAll(entry -> entry._2 instanceof Export.Locking || !m.uncommitted().contains(entry._1));
  }
}
