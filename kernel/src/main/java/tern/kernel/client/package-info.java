/// The state and behaviour of a CephFS client.
///
/// TLA+: module `Clients`. Ceph: `Client`.
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.kernel.client;

import org.jspecify.annotations.NullMarked;
