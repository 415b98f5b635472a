/// Reads Ceph's crash reports, and matches crashes and symptoms to findings.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.lab.crash;

import org.jspecify.annotations.NullMarked;
