package tern.kernel.invariant;

import static tern.kernel.cache.Authority.subtreeRoot;

import io.vavr.collection.Iterator;
import io.vavr.collection.TreeMap;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cluster.Model;
import tern.kernel.journal.Replay;
import tern.kernel.journal.Replay.Standing;
import tern.kernel.recovery.Segment;

/// Invariants on the ownership that the ranks' journals record.
final class JournalInvariants {
  private JournalInvariants() {}

  /// Every dirfrag is in the durable journal of some rank.
  ///
  /// Without it: after a crash of all ranks nobody owns the directory.
  static boolean durableOwnerInv(Model model, TreeMap<Rank, TreeMap<Dir, Standing>> durable) {
    return dirs(model).forAll(d -> durable.valuesIterator().exists(own -> own.containsKey(d)));
  }

  /// At most one rank's durable journal says that the rank owns a dirfrag unambiguously.
  ///
  /// Without it: after a crash of all ranks two servers claim the directory.
  static boolean singleDurableOwnerInv(Model model, TreeMap<Rank, TreeMap<Dir, Standing>> durable) {
    return dirs(model)
        .forAll(
            d -> durable.valuesIterator().count(own -> own.get(d).contains(Standing.OWNED)) <= 1);
  }

  /// If no durable journal owns a dirfrag unambiguously, at most one has an ambiguous import of it.
  ///
  /// Without it: after a crash both importers give the directory up, or the one with the older copy
  /// keeps it.
  static boolean singleCandidateInv(Model model, TreeMap<Rank, TreeMap<Dir, Standing>> durable) {
    return dirs(model)
        .filter(d -> Ownership.claims(durable, d, Standing.OWNED).isEmpty())
        .forAll(d -> Ownership.claims(durable, d, Standing.AMBIGUOUS).size() <= 1);
  }

  /// A rank's cache agrees with its journal, including entries that are not durable yet. The
  /// journal has exactly the dirfrags whose authority pair names the rank first, and marks one as
  /// ambiguous exactly while its import is in progress.
  ///
  /// Without it: a rank recovers with different subtrees than it had.
  static boolean journalAuthInv(Model model, Mds m) {
    var tree = model.rules().tree();
    var replayed = Replay.replayed(tree, m).standing();
    return replayed.keysIterator().forAll(m::holds)
        && m.cache()
            .keysIterator()
            .forAll(d -> {
              var root = subtreeRoot(tree, m, d);
              boolean mine = m.dirfrag(root).dirAuth().first().equals(m.rank());
              return mine
                  ? replayed
                      .get(d)
                      .contains(Segment.isInDoubt(m, root) ? Standing.AMBIGUOUS : Standing.OWNED)
                  : !replayed.containsKey(d);
            });
  }

  private static Iterator<Dir> dirs(Model model) {
    return model.rules().tree().parent().keysIterator();
  }
}
