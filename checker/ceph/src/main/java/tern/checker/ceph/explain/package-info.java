/// Explains why a trace ends in a violation.
@Internal
@NullMarked
package tern.checker.ceph.explain;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
