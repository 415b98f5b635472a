package tern.ceph.verify.killpoints;

import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.Rules.Wish;
import tern.kernel.cache.Authority;
import tern.kernel.cache.DirAuth;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.journal.Replay.Standing;

/// Determines which rank owns the exported subtree in a final state. A state is final if no weakly
/// fair step is enabled.
///
/// A running rank claims the subtree if its subtree map says so. For a rank that has crashed and
/// not recovered, its durable journal decides instead. A claim that is marked as ambiguous counts
/// only if no rank has an unambiguous claim.
///
/// @param wish the export: its subtree, exporter and importer
record FinalState(Model model, Wish wish, Cluster cluster) {

  /// Whether the rank's first incarnation has crashed.
  boolean isDead(Rank rank) {
    return at(rank).halted() || at(rank).incarnation() > 1;
  }

  private Mds at(Rank rank) {
    return cluster.mds().get(rank).get();
  }

  /// Whether the exporter's durable journal records that it has given up the subtree.
  boolean exportIsDurable() {
    return !at(wish.from()).durable().containsKey(wish.dir());
  }

  Owner owner() {
    var sure = TreeSet.ofAll(cluster.mds().filterValues(this::isSure).keySet());
    return sure.isEmpty()
        ? owner(TreeSet.ofAll(cluster.mds().filterValues(this::isInDoubt).keySet()))
        : owner(sure);
  }

  private Owner owner(TreeSet<Rank> ranks) {
    if (ranks.size() != 1) {
      return ranks.isEmpty() ? Owner.NOBODY : Owner.SEVERAL;
    }
    var rank = ranks.head();
    if (rank.equals(wish.from())) {
      return Owner.EXPORTER;
    }
    return rank.equals(wish.to()) ? Owner.IMPORTER : Owner.OTHER;
  }

  private boolean isSure(Mds m) {
    return m.halted()
        ? journalRecords(m, Standing.OWNED)
        : authority(m).equals(DirAuth.sole(m.rank()));
  }

  private boolean isInDoubt(Mds m) {
    return m.halted()
        ? journalRecords(m, Standing.AMBIGUOUS)
        : authority(m).isAmbiguous() && authority(m).first().equals(m.rank());
  }

  private boolean journalRecords(Mds m, Standing standing) {
    return m.durable().get(wish.dir()).contains(standing);
  }

  private DirAuth authority(Mds m) {
    Dir d = wish.dir();
    return m.holds(d) ? Authority.authorityOf(model.rules().tree(), m, d) : DirAuth.UNDEF;
  }

  /// Whether every rank is active again. A rank that is not active in a final state never will be.
  boolean allRanksActive() {
    return cluster.monitor().map().state().values().forAll(state -> state == State.ACTIVE);
  }
}
