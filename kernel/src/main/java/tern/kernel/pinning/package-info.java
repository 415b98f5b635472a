/// The auth pins that an export takes at other ranks, on both the requesting and the granting side.
///
/// TLA+: module `RemotePinning`.
///
/// Stable: the signatures of this package stay compatible in later releases.
@NullMarked
package tern.kernel.pinning;

import org.jspecify.annotations.NullMarked;
