/// The state and behaviour of a CephFS client.
///
/// TLA+: module `Clients`. Ceph: `Client`.
///
/// Stable: the signatures of this package stay compatible in later releases.
@NullMarked
package tern.kernel.client;

import org.jspecify.annotations.NullMarked;
