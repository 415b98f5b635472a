package tern.kernel.invariant;

import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.cluster.Model;

/// The part of a rank's state that the invariant `QuietOwnerInv` reads. It is empty for a rank that
/// is not active or stopping.
///
/// @param owned the dirfrags of which the rank considers itself the sole authority
/// @param freezes whether any of its dirfrags is frozen or freezing
record OwnerView(TreeSet<Dir> owned, boolean freezes) {
  static OwnerView of(Model model, Mds m) {
    return new OwnerView(
        OwnershipInvariants.owned(model, m),
        ServingRanks.isUp(m) && m.cache().valuesIterator().exists(dirfrag -> dirfrag.inFreeze()));
  }
}
