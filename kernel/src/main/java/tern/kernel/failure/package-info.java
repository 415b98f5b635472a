/// The failure of a rank: which of its state survives, and how the other ranks react.
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.kernel.failure;

import org.jspecify.annotations.NullMarked;
