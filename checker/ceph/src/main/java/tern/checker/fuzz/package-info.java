/// Fuzzing of Ceph's protocol: what a novel state is, which repair removes a violation, and the
/// benchmark on the known findings.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.fuzz;

import org.jspecify.annotations.NullMarked;
