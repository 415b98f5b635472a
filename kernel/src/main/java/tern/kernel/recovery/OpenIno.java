package tern.kernel.recovery;

import io.vavr.collection.TreeSet;
import tern.kernel.Rank;

/// A recovering rank's search for the authority of a file, by inode number. The rank searches
/// because a reconnecting client has reported a cap on that file.
///
/// TLA+: a value of `OpenInos`. Ceph: `MDCache::open_ino_info_t`, `cap_exports`.
///
/// @param checking the rank whose reply is outstanding, or [Rank#NONE]
/// @param checked the ranks that have replied
/// @param hint the rank to ask next, or [Rank#NONE]
/// @param owner the authority once found, or [Rank#NONE]; it is kept until the reported cap has
///   been handed over to that rank
public record OpenIno(Rank checking, TreeSet<Rank> checked, Rank hint, Rank owner) {}
