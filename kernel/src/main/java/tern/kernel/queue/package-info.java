/// The export queue, its throttle, and the splitting of subtrees that are too large for one export.
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.kernel.queue;

import org.jspecify.annotations.NullMarked;
