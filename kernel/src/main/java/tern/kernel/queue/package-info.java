/// The export queue, its throttle, and the splitting of subtrees that are too large for one export.
///
/// Stable: the signatures of this package stay compatible in later releases.
@NullMarked
package tern.kernel.queue;

import org.jspecify.annotations.NullMarked;
