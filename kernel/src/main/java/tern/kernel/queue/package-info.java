/// The export queue, its throttle, and the splitting of subtrees that are too large for one export.
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.kernel.queue;

import org.jspecify.annotations.NullMarked;
