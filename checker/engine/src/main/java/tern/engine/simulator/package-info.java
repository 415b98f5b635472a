/// Runs real, mutable code for the fuzzer. [WalkSimulator] owns the nodes, the clock and the
/// network of one walk, and `WalkNetwork` applies the network's faults.
@NullMarked
package tern.engine.simulator;

import org.jspecify.annotations.NullMarked;
