/// Connects the commands to Ceph's models, through [tern.checker.ceph.CephBinding].
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.ceph;

import org.jspecify.annotations.NullMarked;
