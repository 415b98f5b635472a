/// A host for one machine: journals and addresses in one directory, and TCP on loopback.
/// [tern.runtime.local.Site] opens its parts.
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.runtime.local;

import org.jspecify.annotations.NullMarked;
