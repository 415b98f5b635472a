/// The auth pins that an export takes at other ranks, on both the requesting and the granting side.
///
/// TLA+: module `RemotePinning`.
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.kernel.pinning;

import org.jspecify.annotations.NullMarked;
