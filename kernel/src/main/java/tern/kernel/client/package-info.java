/// The state and behaviour of a CephFS client.
///
/// TLA+: module `Clients`. Ceph: `Client`.
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.kernel.client;

import org.jspecify.annotations.NullMarked;
