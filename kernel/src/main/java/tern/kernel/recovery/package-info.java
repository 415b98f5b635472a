/// The recovery of a failed rank, and the other ranks' part in it: journal replay, resolve (which
/// settles authority) and rejoin (which rebuilds the replica maps).
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.kernel.recovery;

import org.jspecify.annotations.NullMarked;
