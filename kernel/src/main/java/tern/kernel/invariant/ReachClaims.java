package tern.kernel.invariant;

import io.vavr.collection.TreeMap;
import java.util.function.BiPredicate;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.cluster.Model;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.journal.Replay.Standing;
import tern.kernel.session.Session;

/// The reachability claims, each of which says that some situation can occur. Each claim must be
/// true in at least one state of one model; otherwise the invariants about that situation hold
/// vacuously.
///
/// TLA+: module `Reachability`.
final class ReachClaims {
  private ReachClaims() {}

  /// Returns a test of whether a rank has an export in this phase. TLA+: `Exports(state)`.
  static BiPredicate<Model, Mds> exports(Class<? extends Export> phase) {
    return (_, m) -> m.exports().valuesIterator().exists(phase::isInstance);
  }

  /// Whether a rank has a queued export. TLA+: `ReachExportQueued`.
  static boolean isQueued(Model model, Mds m) {
    return !m.exportQueue().entries().isEmpty();
  }

  /// Whether a rank is exporting a subtree in parts. TLA+: `ReachExportSplit`.
  static boolean isSplit(Model model, Mds m) {
    return !m.exportQueue().splits().isEmpty();
  }

  /// Returns a test of whether a rank has an import in this phase. TLA+: `Imports(state)`.
  static BiPredicate<Model, Mds> imports(Class<? extends Import> phase) {
    return (_, m) -> m.imports().valuesIterator().exists(phase::isInstance);
  }

  /// Returns a test of whether a rank is running, and has this state in its own map. TLA+: `Runs_`.
  static BiPredicate<Model, Mds> runsIn(State state) {
    return (_, m) -> !m.halted() && m.state() == state;
  }

  /// Whether a rank is active again after a failure or a stop. TLA+: `ReachRecovered`.
  static boolean isRecovered(Model model, Mds m) {
    return runsIn(State.ACTIVE).test(model, m) && m.incarnation() > 1;
  }

  /// Whether a rank has an import whose outcome it does not know. TLA+: `ReachAmbiguousImport`.
  static boolean isInDoubt(Model model, Mds m) {
    return !m.ambiguousImports().isEmpty();
  }

  /// Checks `ReachHandover`, whose meaning [Invariants] states.
  static boolean reachHandover(Model model, TreeMap<Rank, Held> ranks) {
    return ranks.valuesIterator().forAll(Held::idle)
        && ranks.valuesIterator().exists(Held::ownsWhatWasAnothers);
  }

  /// The part of a rank's state that the reachability claim `ReachHandover` reads.
  ///
  /// @param idle whether the rank has no migration in progress
  /// @param ownsWhatWasAnothers whether the rank durably owns a dirfrag that another rank owned
  ///   initially
  record Held(boolean idle, boolean ownsWhatWasAnothers) {
    static Held of(Model model, Mds m) {
      return new Held(
          m.exports().isEmpty() && m.imports().isEmpty(),
          m.durable()
              .exists(entry ->
                  entry._2 == Standing.OWNED
                      && m.holds(entry._1)
                      && !model.shape().ownerAtStart(entry._1).equals(m.rank())));
    }
  }

  /// Whether a rank has a stale session. TLA+: `ReachSessionStale`.
  static boolean hasStaleSession(Model model, Mds m) {
    return m.sessionMap()
        .sessions()
        .valuesIterator()
        .exists(session -> session.state() == Session.State.STALE);
  }
}
