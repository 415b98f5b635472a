package tern.kernel.recovery;

import io.vavr.collection.TreeSet;
import tern.kernel.Rank;

/// The look-up of a file by its inode number.
///
/// TLA+: a value of `OpenInos`. Ceph: `MDCache::open_ino_info_t`, `cap_exports`.
///
/// @param checking the rank whose answer is missing, or none
/// @param checked the ranks that have answered
/// @param hint the rank to ask next, or none
/// @param owner the result, or none; it stays until that rank has the cap
public record OpenIno(Rank checking, TreeSet<Rank> checked, Rank hint, Rank owner) {}
