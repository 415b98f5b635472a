package tern.kernel.invariant;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cluster.Model;
import tern.kernel.exporting.Export;

/// The part of a rank's state that the property `ExportSucceedsProp` reads. All ranks at which
/// something interferes with an export have the same value.
///
/// @param undisturbed whether nothing at this rank interferes with an export
/// @param begun whether the rank has begun an export
/// @param running the roots of the exports that have not been cancelled
/// @param required those of `running` that must still be running after the next step
/// @param prepping those of `running` that the importer may refuse
/// @param imports the roots of the imports
record ExportProgress(
    boolean undisturbed,
    boolean begun,
    TreeSet<Dir> running,
    TreeSet<Dir> required,
    TreeSet<Dir> prepping,
    TreeSet<Dir> imports) {
  private static final ExportProgress DISTURBED =
      new ExportProgress(
          /* undisturbed= */ false,
          /* begun= */ false,
          TreeSet.empty(),
          TreeSet.empty(),
          TreeSet.empty(),
          TreeSet.empty());

  static ExportProgress of(Model model, Mds m) {
    int attempts = m.lastTid(); // attempts are numbered from 1
    boolean disturbed =
        attempts > 1
            || m.map().epoch() != model.rules().firstMap().epoch()
            || m.halted()
            || m.readonly()
            || !m.locked().isEmpty()
            || m.exports().exists(e -> e._2 instanceof Export.Freezable it && it.remoteWaiters());
    return disturbed
        ? DISTURBED
        : new ExportProgress(
            /* undisturbed= */ true,
            /* begun= */ attempts == 1,
            roots(m, export -> !(export instanceof Export.Cancelling)),
            roots(m, ExportProgress::mustContinue),
            roots(m, Export.Prepping.class::isInstance),
            TreeSet.ofAll(m.imports().keySet()));
  }

  private static TreeSet<Dir> roots(Mds m, Predicate<Export> test) {
    return TreeSet.ofAll(m.exports().filterValues(test).keySet());
  }

  private static boolean mustContinue(Export export) {
    return switch (export) {
      case Export.Locking _, Export.Freezable _, Export.Warning _, Export.Exporting _ -> true;
      case Export.Prepping _, Export.LoggingFinish _, Export.Notifying _, Export.Cancelling _ ->
          false;
    };
  }

  /// Checks `ExportSucceedsProp`, whose meaning [Invariants] states.
  static boolean exportSucceedsProp(
      Model model, TreeMap<Rank, ExportProgress> before, TreeMap<Rank, ExportProgress> after) {
    return !isUndisturbed(before)
        || !isUndisturbed(after)
        || before.forAll(rank -> {
          var r = rank._1;
          var progress = rank._2;
          var accepted = progress.prepping.filter(d -> isImported(before, d));
          return after.get(r).get().running.containsAll(progress.required.addAll(accepted))
              && accepted.forAll(d -> isImported(after, d));
        });
  }

  private static boolean isImported(TreeMap<Rank, ExportProgress> ranks, Dir d) {
    return ranks.exists(rank -> rank._2.imports.contains(d));
  }

  /// Whether exactly one export has begun, and nothing interferes with it. TLA+: `Undisturbed`.
  private static boolean isUndisturbed(TreeMap<Rank, ExportProgress> ranks) {
    return ranks.valuesIterator().forAll(ExportProgress::undisturbed)
        && ranks.valuesIterator().count(ExportProgress::begun) == 1;
  }
}
