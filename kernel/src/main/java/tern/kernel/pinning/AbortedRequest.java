package tern.kernel.pinning;

import static lombok.AccessLevel.PACKAGE;

import io.vavr.collection.TreeSet;
import lombok.With;
import tern.kernel.Dir;
import tern.kernel.Rank;

/// An internal request for auth pins that has outlived its export. It is kept until all other ranks
/// have replied to it.
///
/// TLA+: `remoteRequests.aborted[tid]`. Ceph: an `MDRequestImpl` that is `aborted`.
///
/// @param dir the root of the subtree that was to be exported
/// @param pins the dirfrags on which the request holds an auth pin at this rank
/// @param remote the request's auth pins at other ranks
/// @param awaited the failed rank that must become active again before the request ends, or
///   [Rank#NONE]
public record AbortedRequest(
    Dir dir, TreeSet<Dir> pins, @With Remote remote, @With(PACKAGE) Rank awaited) {}
