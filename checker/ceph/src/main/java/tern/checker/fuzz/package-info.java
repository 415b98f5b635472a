/// Fuzzing of Ceph's protocol: the features that make a state new, the attribution of violations to
/// repairs, and the benchmark on the known findings.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.fuzz;

import org.jspecify.annotations.NullMarked;
