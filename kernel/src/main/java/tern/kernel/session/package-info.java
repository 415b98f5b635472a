/// A rank's side of its clients: sessions and capabilities (caps).
///
/// TLA+: module `Sessions`. Ceph: `SessionMap`, `Capability`, and the parts of `Server` and
/// `Migrator` that deal with them.
///
/// Stable: the signatures of this package stay compatible in later releases.
@NullMarked
package tern.kernel.session;

import org.jspecify.annotations.NullMarked;
