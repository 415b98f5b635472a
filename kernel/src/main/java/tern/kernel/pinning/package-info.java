/// The auth pins that an export takes at other ranks, on both the requesting and the granting side.
///
/// TLA+: module `RemotePinning`.
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.kernel.pinning;

import org.jspecify.annotations.NullMarked;
