/// Connects Ceph's protocol to the fuzzer. This package decides which states count as new coverage,
/// finds the repair that removes a violation, and measures how quickly the fuzzer rediscovers the
/// known bugs.
@Internal
@NullMarked
package tern.checker.ceph.fuzz;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
