/// A rank's side of its clients: sessions and capabilities (caps).
///
/// TLA+: module `Sessions`. Ceph: `SessionMap`, `Capability`, and the parts of `Server` and
/// `Migrator` that deal with them.
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.kernel.session;

import org.jspecify.annotations.NullMarked;
