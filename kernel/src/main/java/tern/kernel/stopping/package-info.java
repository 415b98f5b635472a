/// A rank's handling of MDS maps, and its orderly shutdown.
///
/// Stable: the signatures of this package stay compatible in later releases.
@NullMarked
package tern.kernel.stopping;

import org.jspecify.annotations.NullMarked;
