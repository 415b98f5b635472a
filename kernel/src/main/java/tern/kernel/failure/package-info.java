/// The failure of a rank: which of its state survives, and how the other ranks react.
///
/// Stable: the signatures of this package stay compatible in later releases.
@NullMarked
package tern.kernel.failure;

import org.jspecify.annotations.NullMarked;
