package tern.kernel;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import lombok.With;
import tern.kernel.cache.Tree;
import tern.kernel.session.Client;

/// The constants of a model that a rank needs in order to take a step.
///
/// TLA+: `Tree`, `FirstMap`, `Limits`, `Armed`, `Repairs`, `Reef`.
///
/// @param tree the directory tree
/// @param exports the migrations that the balancer may ask for
/// @param caps the dirfrags with inodes on which some client holds a cap
/// @param clients the clients
/// @param sizes the size of each dirfrag, excluding its descendants
/// @param limits the values that the size limit of an export can take
/// @param requests the client requests that may need a second auth pin
/// @param settings the configuration
/// @param firstMap the MDS map of the initial state
/// @param kills the kill points at which a rank crashes
/// @param repairs the enabled repairs
/// @param reef whether ranks and clients behave as in Ceph Reef, where it differs from Nautilus
public record Rules(
    @With Tree tree,
    @With TreeSet<Wish> exports,
    TreeSet<Dir> caps,
    TreeSet<Client> clients,
    @With TreeMap<Dir, Integer> sizes,
    TreeSet<Integer> limits,
    TreeSet<Request> requests,
    Settings settings,
    MdsMap firstMap,
    TreeSet<KillPoint> kills,
    @With TreeSet<Repair> repairs,
    @With boolean reef) {

  /// An export that the balancer may ask for. TLA+: `<<from, dir, to>>` of `Tree.exports`.
  public record Wish(Rank from, Dir dir, Rank to) implements Comparable<Wish> {
    @Override
    public int compareTo(Wish other) {
      int byFrom = from.compareTo(other.from);
      int byDir = byFrom != 0 ? byFrom : dir.compareTo(other.dir);
      return byDir != 0 ? byDir : to.compareTo(other.to);
    }
  }

  /// A client request that needs two auth pins. It runs at rank `at`, works in dirfrag `dir`, and
  /// needs its second pin in dirfrag `want`. TLA+: `<<r, d, x>>` of `Tree.requests`.
  public record Request(Rank at, Dir dir, Dir want) implements Comparable<Request> {
    @Override
    public int compareTo(Request other) {
      int byRank = at.compareTo(other.at);
      int byDir = byRank != 0 ? byRank : dir.compareTo(other.dir);
      return byDir != 0 ? byDir : want.compareTo(other.want);
    }
  }

  /// Whether a freeze that makes no progress can time out. TLA+: `FreezesGoStale`.
  public boolean freezesGoStale() {
    return settings.staleFreezes() || repairs(Repair.LimitFreezeTimeout);
  }

  /// Whether a request that locks the inode of `d` eventually gets the lock. To get it, the rank
  /// must revoke the clients' caps on the inode, if necessary by evicting a client. TLA+:
  /// `RevocationEnds`.
  public boolean revocationEnds(Dir d) {
    return !settings.unanswered().contains(d) || repairs(Repair.EvictUnresponsive);
  }

  /// Returns the rank to which the administrator has pinned `d` or its nearest pinned ancestor, or
  /// [Rank#NONE]. TLA+: `ExportPin`. Ceph: `CInode::get_export_pin`.
  public Rank exportPin(Dir d) {
    return d.equals(Dir.NONE) || settings.exportPins().isEmpty()
        ? Rank.NONE
        : settings.exportPins().get(d).getOrElse(() -> exportPin(tree.parentOf(d)));
  }

  /// Whether a repair is enabled.
  public boolean repairs(Repair repair) {
    return repairs.contains(repair);
  }
}
