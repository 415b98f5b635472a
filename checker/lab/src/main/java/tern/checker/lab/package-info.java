/// Implements `tern ceph reproduce`. Each run of a plan is a child JVM in namespaces of its own,
/// which starts a cluster of real Ceph daemons and reports a verdict.
@Internal
@NullMarked
package tern.checker.lab;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
