/// A rank's metadata cache: the directory tree, dirfrags, the subtree map, auth pins, freezes and
/// replicas.
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.kernel.cache;

import org.jspecify.annotations.NullMarked;
