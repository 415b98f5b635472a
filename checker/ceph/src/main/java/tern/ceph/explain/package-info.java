/// Explains why a trace of Ceph's protocol ends in a violation, and how two variants of the
/// protocol differ.
@Internal
@NullMarked
package tern.ceph.explain;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
