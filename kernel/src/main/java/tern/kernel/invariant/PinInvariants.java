package tern.kernel.invariant;

import static tern.kernel.cache.Authority.bounds;

import io.vavr.collection.Iterator;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.cache.Dirfrag.Flag;
import tern.kernel.cache.Pin;
import tern.kernel.cache.Tree;
import tern.kernel.cluster.Model;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;
import tern.kernel.session.Client;

/// The invariants that a migration leaks no auth pin, flag or reference to a session, and that its
/// locks are exclusive.
///
/// [Invariants] states the meaning of each.
final class PinInvariants {
  private static final TreeSet<Dir> NONE = TreeSet.empty();

  private PinInvariants() {}

  static boolean pinsAccountedInv(Model model, Mds m) {
    var pinned = expectedAuthPins(model.rules().tree(), m);
    return m.cache()
        .forAll(entry -> {
          var d = entry._1;
          var dirfrag = entry._2;
          boolean ownFreeze = dirfrag.freeze().equals(d) && !dirfrag.frozen();
          return dirfrag.authPins() == pinned.getOrElse(d, 0) + (ownFreeze ? 1 : 0);
        });
  }

  /// Returns the number of auth pins that requests, locks, migrations and cap imports hold on each
  /// dirfrag. Dirfrags without such a pin are absent.
  private static TreeMap<Dir, Integer> expectedAuthPins(Tree tree, Mds m) {
    var requests = m.clientPins().iterator().concat(m.requests().keysIterator());
    var locks = m.locked().iterator().filter(lock -> lock._2).map(lock -> tree.parentOf(lock._1));
    var exportPins = m.exports().valuesIterator().flatMap(Export::pins);
    var roots = m.exports().iterator().filter(e -> pinsItsRoot(e._2)).map(e -> e._1);
    var abortedRequests = m.remoteRequests().aborted().valuesIterator().flatMap(it -> it.pins());
    var granted = m.remoteRequests().granted().toVector().map(it -> tree.parentOf(it.dir()));
    return count(
        requests
            .concat(abortedRequests)
            .concat(granted.iterator())
            .concat(locks)
            .concat(gathered(m))
            .concat(exportPins)
            .concat(roots));
  }

  /// Returns the dirfrags whose caps this rank is taking over from the holder of a replica. A
  /// dirfrag appears once for each pending journal entry that carries such caps. TLA+:
  /// `CapEntries`.
  private static Iterator<Dir> gathered(Mds m) {
    return m.journal()
        .iterator()
        .filter(Entry.ESessions.class::isInstance)
        .map(e -> ((Entry.ESessions) e).dir());
  }

  private static TreeMap<Dir, Integer> count(Iterator<Dir> dirs) {
    return dirs.foldLeft(TreeMap.empty(), (counts, d) -> counts.put(d, 1, Integer::sum));
  }

  private static boolean pinsItsRoot(Export export) {
    return export instanceof Export.Locking
        || export instanceof Export.Discovering
        || export instanceof Export.Cancelling;
  }

  static boolean flagsAccountedInv(Model model, Mds m) {
    var prepared = m.imports().filterValues(Phases::isPrepared);
    var importBounds = importBounds(prepared);
    return flagged(m, Flag.EXPORTING).equals(m.exports().keySet())
        && flagged(m, Flag.EXPORTBOUND).equals(exportBounds(model.rules().tree(), m))
        && flagged(m, Flag.IMPORTING).equals(prepared.keySet())
        && importBounds.containsAll(flagged(m, Flag.IMPORTBOUND))
        && inodesWith(m, Pin.IMPORTING)
            .equals(where(m.imports(), Import.Discovered.class::isInstance))
        && inodesWith(m, Pin.STICKY).equals(importBounds)
        && flagged(m, Flag.EMPTY).forAll(d -> m.dirfrag(d).auth())
        && m.sessionMap().importingCaps().equals(expectedImportingCaps(m));
  }

  /// Returns, for each dirfrag, the number of imports and pending journal entries that carry caps
  /// on its file.
  private static TreeMap<Dir, Integer> expectedImportingCaps(Mds m) {
    var taken =
        m.imports()
            .valuesIterator()
            .flatMap(e -> e instanceof Import.Taken it ? it.peerExports().keySet() : NONE);
    return count(taken.concat(gathered(m)));
  }

  static boolean locksExclusiveInv(Model model, Mds m) {
    var tree = model.rules().tree();
    var leaving = m.exports().filterValues(PinInvariants::holdsItsLocks).keySet();
    return m.locked()
        .keySet()
        .forAll(d ->
            !m.imports().get(d).exists(PinInvariants::hasFrozen)
                && leaving.forAll(root -> !tree.isWithin(root, d)));
  }

  private static boolean holdsItsLocks(Export export) {
    return switch (export) {
      case Export.Locking _, Export.Freezing _, Export.Cancelling _ -> false;
      case Export.Discovering _, Export.Notified _ -> true;
    };
  }

  private static boolean hasFrozen(Import entry) {
    return switch (entry) {
      case Import.Discovering _, Import.Discovered _, Import.Prepping _ -> false;
      case Import.Named _ -> true;
    };
  }

  static boolean sessionsAccountedInv(Model model, Mds m) {
    int logging = m.journal().count(Entry.EImportStart.class::isInstance);
    int acknowledged = m.imports().valuesIterator().count(Import.Acking.class::isInstance);
    return m.importing() == logging + acknowledged
        && m.sessionMap()
            .sessions()
            .forAll(session -> session._2.importing() == importingMarks(m, session._1));
  }

  /// Returns the number of imports and pending journal entries that keep a client's session from
  /// being closed.
  private static int importingMarks(Mds m, Client c) {
    return m.journal().count(e -> opens(e, c))
        + m.imports()
            .valuesIterator()
            .count(e -> e instanceof Import.Acking acking && acking.sessions().containsKey(c));
  }

  private static boolean opens(Entry entry, Client c) {
    return (entry instanceof Entry.EImportStart start && start.sessions().containsKey(c))
        || (entry instanceof Entry.ESessions export && export.sessions().containsKey(c))
        || (entry instanceof Entry.ERejoinSessions rejoin && rejoin.sessions().containsKey(c));
  }

  private static TreeSet<Dir> flagged(Mds m, Flag flag) {
    return where(m.cache(), f -> f.state().contains(flag));
  }

  private static TreeSet<Dir> inodesWith(Mds m, Pin pin) {
    return where(m.inodes(), pins -> pins.contains(pin));
  }

  private static <V> TreeSet<Dir> where(TreeMap<Dir, V> all, Predicate<V> test) {
    return all.iterator()
        .filter(entry -> test.test(entry._2))
        .foldLeft(TreeSet.empty(), (dirs, entry) -> dirs.add(entry._1));
  }

  /// Returns the bounds (nested subtree roots) of the subtrees that are frozen for export.
  private static TreeSet<Dir> exportBounds(Tree tree, Mds m) {
    return m.exports()
        .filterValues(Phases::isLate)
        .keysIterator()
        .foldLeft(TreeSet.empty(), (all, d) -> all.addAll(bounds(tree, m, d)));
  }

  /// Returns the bounds (nested subtree roots) of the subtrees that are being imported.
  private static TreeSet<Dir> importBounds(TreeMap<Dir, Import> prepared) {
    return prepared
        .valuesIterator()
        .foldLeft(
            TreeSet.empty(),
            (all, entry) -> entry instanceof Import.Named named ? all.addAll(named.bounds()) : all);
  }
}
