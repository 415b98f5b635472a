/// Implements `tern ceph reproduce`. Each run of a plan is a child JVM in namespaces of its own,
/// which starts a cluster of real Ceph daemons and reports a verdict.
///
/// The packages below hold all other code that starts real servers or reads their logs.
@Internal
@NullMarked
package tern.lab;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
