/// Checks the liveness of Ceph's protocol and explains its counterexamples. [Migrations] defines
/// the tasks that must end, and [FairSource] the sources of steps that are weakly fair.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.liveness;

import org.jspecify.annotations.NullMarked;
