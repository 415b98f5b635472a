package tern.kernel.invariant;

import tern.kernel.Mds;
import tern.kernel.cluster.Model;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.pinning.Remote;

/// The invariants that a rank's migrations are well formed: their attempt numbers are distinct, no
/// rank has two roles in one migration, and the objects that they refer to are cached.
///
/// [Invariants] states the meaning of each.
final class AttemptInvariants {
  private AttemptInvariants() {}

  static boolean attemptsInv(Model model, Mds m) {
    var tids = m.exports().values().map(Export::tid);
    return tids.forAll(tid -> tid >= 1 && tid <= m.lastTid())
        && tids.distinct().size() == tids.size()
        && m.exports().values().forAll(e -> !e.peer().equals(m.rank()))
        && m.imports().values().forAll(entry -> hasDistinctRoles(m, entry));
  }

  private static boolean hasDistinctRoles(Mds m, Import entry) {
    boolean twice =
        entry instanceof Import.Named it
            && (it.bystanders().contains(m.rank()) || it.bystanders().contains(it.peer()));
    return !twice && !entry.peer().equals(m.rank());
  }

  static boolean referencesInv(Model model, Mds m) {
    var queue = m.exportQueue();
    var tree = model.rules().tree();
    return m.remoteRequests()
            .aborted()
            .values()
            .forAll(it -> m.holds(it.dir()) && isCached(m, it.remote()))
        && m.discoverBases().forAll(m.inodes()::containsKey)
        && m.exports()
            .values()
            .forAll(e -> !(e instanceof Export.Requested it) || isCached(m, it.remote()))
        && m.exports()
            .forAll(e ->
                e._2 instanceof Export.Requested
                    || !e._2.pins().exists(x -> tree.isWithin(x, e._1)))
        && queue
            .parents()
            .forAll(part ->
                queue.splits().get(part._2).forAll(base -> tree.isWithin(part._1, base.dir())));
  }

  private static boolean isCached(Mds m, Remote remote) {
    return remote.asked().forAll(m.inodes()::containsKey);
  }
}
