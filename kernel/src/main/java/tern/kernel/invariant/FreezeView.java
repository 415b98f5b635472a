package tern.kernel.invariant;

import static tern.kernel.cache.Freezing.isFrozenRoot;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.cache.Authority;
import tern.kernel.cluster.Model;
import tern.kernel.exporting.Export;

/// The part of a rank's state that the invariant `FrozenUntouchedInv` reads: the subtrees that the
/// rank has frozen for export, and the dirfrags that requests have auth-pinned at the rank.
///
/// @param rootsFrozen whether the root of each such export is cached, and is the root of a
///   completed freeze
/// @param region the dirfrags of those subtrees
/// @param undecided the part of `region` whose export is not durable yet
/// @param pinned the dirfrags that client requests have auth-pinned
/// @param failed the ranks that are failed in this rank's map
record FreezeView(
    boolean rootsFrozen,
    TreeSet<Dir> region,
    TreeSet<Dir> undecided,
    TreeSet<Dir> pinned,
    TreeSet<Rank> failed) {
  private static final FreezeView NOTHING =
      new FreezeView(
          /* rootsFrozen= */ true,
          TreeSet.empty(),
          TreeSet.empty(),
          TreeSet.empty(),
          TreeSet.empty());

  static FreezeView of(Model model, Mds m) {
    if (!ServingRanks.isUp(m)) {
      return NOTHING;
    }
    var late = m.exports().filterValues(Phases::isLate);
    boolean rootsFrozen = late.keySet().forAll(d -> m.holds(d) && isFrozenRoot(m, d));
    return new FreezeView(
        rootsFrozen,
        rootsFrozen ? regions(model, m, late) : TreeSet.empty(),
        rootsFrozen
            ? regions(model, m, late.rejectValues(Export.Notifying.class::isInstance))
            : TreeSet.empty(),
        TreeSet.ofAll(m.clientPins()),
        TreeSet.ofAll(m.map().state().filterValues(MdsMap.State.FAILED::equals).keySet()));
  }

  private static TreeSet<Dir> regions(Model model, Mds m, TreeMap<Dir, Export> exports) {
    return exports
        .keySet()
        .foldLeft(
            TreeSet.empty(), (all, d) -> all.addAll(Authority.region(model.rules().tree(), m, d)));
  }

  /// Whether this rank's client requests hold no auth pin in any subtree that rank `r` has frozen
  /// for export. `exporter` is the view of `r`. If this rank's MDS map shows `r` as failed, exports
  /// that `r` has durably committed are exempt, since `r` can only finish them or halt.
  boolean runsNoRequestIn(FreezeView exporter, Rank r) {
    var frozen = failed.contains(r) ? exporter.undecided() : exporter.region();
    return pinned.retainAll(frozen).isEmpty();
  }
}
