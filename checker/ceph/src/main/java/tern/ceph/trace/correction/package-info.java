/// Reads traces that predate a correction of the model, and names the corrections that may have
/// stopped one.
@Internal
@NullMarked
package tern.ceph.trace.correction;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
