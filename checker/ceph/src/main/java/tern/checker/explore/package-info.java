/// The kernel as a system of nodes and channels, for the engine to explore.
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.checker.explore;

import org.jspecify.annotations.NullMarked;
