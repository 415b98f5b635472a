package tern.kernel.pinning;

import java.util.Comparator;
import tern.kernel.Dir;
import tern.kernel.Rank;

/// An auth pin that this rank has granted to another rank's export.
///
/// TLA+: a member of `remoteRequests.granted`. Ceph: `MDRequestImpl::slave_to_mds`.
///
/// @param rank the exporter
/// @param tid the id of the export attempt
/// @param dir the dirfrag whose inode is pinned; the pin is counted in its parent
public record Grant(Rank rank, int tid, Dir dir) implements Comparable<Grant> {
  private static final Comparator<Grant> ORDER =
      Comparator.comparing(Grant::rank).thenComparingInt(Grant::tid).thenComparing(Grant::dir);

  @Override
  public int compareTo(Grant other) {
    return ORDER.compare(this, other);
  }
}
