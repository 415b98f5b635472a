/// Encodes records as bytes, for network messages and journals.
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.runtime.wire;

import org.jspecify.annotations.NullMarked;
