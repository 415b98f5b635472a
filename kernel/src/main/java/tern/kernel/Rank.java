package tern.kernel;

/// The number of a metadata server, or one of the placeholders [#NONE] and [#UNKNOWN].
///
/// TLA+: a number; `NoRank`, `Unknown`. Ceph: `mds_rank_t`.
///
/// @param number 0 or more for a real rank, negative for a placeholder
public record Rank(int number) implements Comparable<Rank> {
  /// A placeholder for no rank. An export also adds it to `warningAckWaiting`, the ranks whose
  /// acknowledgements it awaits, while it waits for client sessions to be flushed. TLA+: `NoRank`.
  /// Ceph: `MDS_RANK_NONE`.
  public static final Rank NONE = new Rank(-1);

  /// A placeholder for an unknown rank, and for the unused second half of an authority pair. TLA+:
  /// `Unknown`. Ceph: `CDIR_AUTH_UNKNOWN`.
  public static final Rank UNKNOWN = new Rank(-2);

  /// The rank that owns the root inode. TLA+: `RootRank`.
  public static final Rank ROOT = new Rank(0);

  /// Checks that the number is that of a rank or a placeholder.
  public Rank {
    if (number < -2) {
      throw new IllegalArgumentException("no such rank: " + number);
    }
  }

  /// Whether this is a real rank rather than a placeholder.
  public boolean isSomebody() {
    return number >= 0;
  }

  @Override
  public int compareTo(Rank other) {
    return Integer.compare(number, other.number);
  }

  @Override
  public String toString() {
    return Integer.toString(number);
  }
}
