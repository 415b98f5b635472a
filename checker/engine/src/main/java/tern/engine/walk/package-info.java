/// Takes single steps of a protocol quickly, for random walks. [Walker] does so for nodes, and
/// `MachineWalker` for a state machine. The floor `fuzz` chooses the steps.
@NullMarked
package tern.engine.walk;

import org.jspecify.annotations.NullMarked;
