/// Connects the commands to Ceph's models, through [tern.checker.ceph.CephBinding].
@Internal
@NullMarked
package tern.checker.ceph;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
