/// Implements `tern ceph reproduce`. Each run of a plan is a child JVM in namespaces of its own,
/// which starts a cluster of real Ceph daemons and reports a verdict.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.lab;

import org.jspecify.annotations.NullMarked;
