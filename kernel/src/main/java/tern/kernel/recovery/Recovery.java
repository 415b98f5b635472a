package tern.kernel.recovery;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import lombok.With;
import tern.kernel.Dir;
import tern.kernel.Message;
import tern.kernel.Rank;

/// A rank's progress through resolve and rejoin, in its own recovery or another rank's.
///
/// TLA+: `mds[r].recovery`. Ceph: the members of `MDCache` of the same names.
///
/// @param recoverySet the other ranks that take part in the recovery
/// @param resolveGather the ranks whose resolve message has not arrived
/// @param otherAmbiguousImports the ambiguous imports that each other rank has reported, with their
///   bounds (nested subtree roots)
/// @param resolvesPending whether this rank's resolve messages wait for its migrations to end
/// @param rejoinsPending whether this rank's rejoin messages wait for the others' resolve messages
/// @param rejoinGather the ranks whose rejoin message has not arrived, including this rank while it
///   searches for files
/// @param rejoinSent the ranks to which this rank has sent a rejoin message
/// @param rejoinAckGather the ranks that have not acknowledged this rank's rejoin message
/// @param rejoinAckSent the ranks whose rejoin message this rank has acknowledged
/// @param openInos the searches for files by inode number, by dirfrag
/// @param rejoinEnded whether this rank has ended its own rejoin phase
/// @param snapTable this rank's wait for the snapshot table
/// @param resolveDone whether this rank has asked for the state `RECONNECT`, and has yet to enter
///   it
/// @param deferred the messages that Reef holds back because their receiver was starting or
///   replaying, in order, by receiver
@With
public record Recovery(
    TreeSet<Rank> recoverySet,
    TreeSet<Rank> resolveGather,
    TreeMap<Rank, TreeMap<Dir, TreeSet<Dir>>> otherAmbiguousImports,
    boolean resolvesPending,
    boolean rejoinsPending,
    TreeSet<Rank> rejoinGather,
    TreeSet<Rank> rejoinSent,
    TreeSet<Rank> rejoinAckGather,
    TreeSet<Rank> rejoinAckSent,
    TreeMap<Dir, OpenIno> openInos,
    boolean rejoinEnded,
    SnapTable snapTable,
    boolean resolveDone,
    TreeMap<Rank, Vector<Message>> deferred) {

  /// The state of a rank that has not yet taken part in a recovery.
  public static final Recovery NONE =
      new Recovery(
          /* recoverySet= */ TreeSet.empty(),
          /* resolveGather= */ TreeSet.empty(),
          /* otherAmbiguousImports= */ TreeMap.empty(),
          /* resolvesPending= */ false,
          /* rejoinsPending= */ false,
          /* rejoinGather= */ TreeSet.empty(),
          /* rejoinSent= */ TreeSet.empty(),
          /* rejoinAckGather= */ TreeSet.empty(),
          /* rejoinAckSent= */ TreeSet.empty(),
          /* openInos= */ TreeMap.empty(),
          /* rejoinEnded= */ false,
          SnapTable.SYNCED,
          /* resolveDone= */ false,
          /* deferred= */ TreeMap.empty());

  /// Returns a copy that holds back one more message to rank `to`.
  public Recovery deferring(Rank to, Message message) {
    return withDeferred(deferred.put(to, Vector.of(message), Vector::appendAll));
  }

  /// Returns the dirfrags for which this rank is still searching for a file's authority. The model
  /// has one file in each dirfrag. TLA+: `Unopened`.
  public TreeSet<Dir> unopened() {
    return foundAt(Rank.NONE);
  }

  /// Returns the dirfrags for which the search for a file's authority has found rank `q`. The model
  /// has one file in each dirfrag. TLA+: `FoundAt`.
  TreeSet<Dir> foundAt(Rank q) {
    return TreeSet.ofAll(openInos.filterValues(info -> info.owner().equals(q)).keySet());
  }

  /// Returns a copy that no longer waits for the given ranks. TLA+: `ForgetRanks`.
  Recovery without(TreeSet<Rank> gone) {
    return withRecoverySet(recoverySet.removeAll(gone))
        .withResolveGather(resolveGather.removeAll(gone))
        .withRejoinGather(rejoinGather.removeAll(gone))
        .withRejoinAckGather(rejoinAckGather.removeAll(gone));
  }
}
