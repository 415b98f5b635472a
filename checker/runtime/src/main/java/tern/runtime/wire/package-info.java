/// Encodes records as bytes, for network messages and journals.
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.runtime.wire;

import org.jspecify.annotations.NullMarked;
