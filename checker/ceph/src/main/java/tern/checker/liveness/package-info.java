/// The liveness of the protocol: which migrations and recoveries must end ([Migrations]), and which
/// sources of steps are fair ([FairSource]); and a trace in which one never ends, for a reader.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.liveness;

import org.jspecify.annotations.NullMarked;
