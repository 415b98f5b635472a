/// A throw-away cluster of real Ceph daemons, with the operations and observations that plans use.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.lab.cluster;

import org.jspecify.annotations.NullMarked;
