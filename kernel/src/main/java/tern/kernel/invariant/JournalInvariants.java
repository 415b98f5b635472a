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
///
/// [Invariants] states the meaning of each.
final class JournalInvariants {
  private JournalInvariants() {}

  static boolean durableOwnerInv(Model model, TreeMap<Rank, TreeMap<Dir, Standing>> durable) {
    return dirs(model).forAll(d -> durable.valuesIterator().exists(own -> own.containsKey(d)));
  }

  static boolean singleDurableOwnerInv(Model model, TreeMap<Rank, TreeMap<Dir, Standing>> durable) {
    return dirs(model)
        .forAll(
            d -> durable.valuesIterator().count(own -> own.get(d).contains(Standing.OWNED)) <= 1);
  }

  static boolean singleCandidateInv(Model model, TreeMap<Rank, TreeMap<Dir, Standing>> durable) {
    return dirs(model)
        .filter(d -> Ownership.claims(durable, d, Standing.OWNED).isEmpty())
        .forAll(d -> Ownership.claims(durable, d, Standing.AMBIGUOUS).size() <= 1);
  }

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
