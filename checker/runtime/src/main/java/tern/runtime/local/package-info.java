/// A ready-made host for a cluster on one machine, with journals and address files in one
/// directory, and TCP on loopback. Start with [tern.runtime.local.Site].
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.runtime.local;

import org.jspecify.annotations.NullMarked;
