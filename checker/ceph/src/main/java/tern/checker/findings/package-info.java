/// The violations found in the model of Ceph Nautilus, each with its shortest trace and its repair.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.findings;

import org.jspecify.annotations.NullMarked;
