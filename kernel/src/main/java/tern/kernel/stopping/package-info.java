/// A rank's handling of MDS maps, and its orderly shutdown.
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.kernel.stopping;

import org.jspecify.annotations.NullMarked;
