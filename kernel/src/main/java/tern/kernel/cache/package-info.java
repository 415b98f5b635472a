/// A rank's metadata cache: the directory tree, dirfrags, the subtree map, auth pins, freezes and
/// replicas.
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.kernel.cache;

import org.jspecify.annotations.NullMarked;
