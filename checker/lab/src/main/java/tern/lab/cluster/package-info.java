/// A throw-away cluster of real Ceph daemons, with the operations and observations that plans use.
@Internal
@NullMarked
package tern.lab.cluster;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
