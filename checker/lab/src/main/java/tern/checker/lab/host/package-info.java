/// The programs of this machine and the root file systems that hold Ceph. Implements `tern ceph
/// install`.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.lab.host;

import org.jspecify.annotations.NullMarked;
