/// The plans that reproduce the findings on real Ceph.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.lab.plans;

import org.jspecify.annotations.NullMarked;
