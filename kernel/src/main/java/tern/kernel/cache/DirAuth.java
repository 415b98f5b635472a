package tern.kernel.cache;

import tern.kernel.Rank;

/// The authority pair of a dirfrag: one rank, two ranks during a migration, or [#INHERIT].
///
/// TLA+: the pair `<<first, second>>`. Ceph: `mds_authority_t`.
///
/// @param first the authority, or [Rank#NONE] to inherit
/// @param second the other rank while the authority is ambiguous, or [Rank#UNKNOWN]
public record DirAuth(Rank first, Rank second) {
  /// The authority pair of a dirfrag that is not a subtree root, and so inherits its parent's
  /// authority. TLA+: `Inherit`. Ceph: `CDIR_AUTH_DEFAULT`.
  public static final DirAuth INHERIT = new DirAuth(Rank.NONE, Rank.UNKNOWN);

  /// The authority pair of a subtree root whose authority is unknown. TLA+: `Undef`. Ceph:
  /// `CDIR_AUTH_UNDEF`.
  public static final DirAuth UNDEF = new DirAuth(Rank.UNKNOWN, Rank.UNKNOWN);

  /// Returns the pair that names `r` as the only authority. TLA+: `Sole`.
  public static DirAuth sole(Rank r) {
    return new DirAuth(r, Rank.UNKNOWN);
  }

  /// Whether the pair has a second rank, as it does during a migration. TLA+: `IsAmbiguous`. Ceph:
  /// `CDir::is_ambiguous_dir_auth`.
  public boolean isAmbiguous() {
    return !second.equals(Rank.UNKNOWN);
  }

  /// Whether `r` is the first or the second rank of the pair.
  public boolean names(Rank r) {
    return first.equals(r) || second.equals(r);
  }
}
