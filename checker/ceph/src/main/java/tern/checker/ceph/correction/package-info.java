/// Reads traces that predate a correction of the model, and names the correction that stops one.
@Internal
@NullMarked
package tern.checker.ceph.correction;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
