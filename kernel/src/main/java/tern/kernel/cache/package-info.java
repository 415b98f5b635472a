/// A rank's metadata cache: the directory tree, dirfrags, the subtree map, auth pins, freezes and
/// replicas.
///
/// Stable: the signatures of this package stay compatible in later releases.
@NullMarked
package tern.kernel.cache;

import org.jspecify.annotations.NullMarked;
