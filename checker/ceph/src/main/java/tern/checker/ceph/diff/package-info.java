/// Formats the differences between two protocols for `tern diff`.
@Internal
@NullMarked
package tern.checker.ceph.diff;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
