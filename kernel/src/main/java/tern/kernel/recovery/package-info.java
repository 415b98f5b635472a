/// The recovery of a failed rank, and the other ranks' part in it: journal replay, resolve (which
/// settles authority) and rejoin (which rebuilds the replica maps).
///
/// Stable: the signatures of this package stay compatible in later releases.
@NullMarked
package tern.kernel.recovery;

import org.jspecify.annotations.NullMarked;
