/// Runs random walks of clusters that are too large for Tern's ordinary explorer and fuzzer. No
/// state is hashed or stored, and each step reads only the state of the participant that takes it.
@Internal
@NullMarked
package tern.checker.ceph.generated;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
