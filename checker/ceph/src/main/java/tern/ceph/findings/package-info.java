/// The violations found in the model of Ceph Nautilus, each with its shortest trace and its repair.
@Internal
@NullMarked
package tern.ceph.findings;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
