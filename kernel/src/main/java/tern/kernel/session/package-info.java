/// A rank's side of its clients: sessions and capabilities (caps).
///
/// TLA+: module `Sessions`. Ceph: `SessionMap`, `Capability`, and the parts of `Server` and
/// `Migrator` that deal with them.
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.kernel.session;

import org.jspecify.annotations.NullMarked;
