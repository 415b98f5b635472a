/// Checks traces of other implementations against the kernel and the spec.
@Internal
@NullMarked
package tern.ceph.verify.validate;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
