/// Encodes records as bytes, for network messages and journals.
///
/// Stable: the signatures of this package stay compatible in later releases.
@NullMarked
package tern.runtime.wire;

import org.jspecify.annotations.NullMarked;
