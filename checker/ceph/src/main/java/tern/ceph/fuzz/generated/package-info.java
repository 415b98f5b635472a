/// Runs random walks of clusters that are too large for Tern's ordinary explorer and fuzzer. No
/// state is hashed or stored, and each step reads only the state of the participant that takes it.
///
/// | checked | when |
/// |---|---|
/// | assertions | in every step |
/// | a rank's properties, on its changed directories | after every 500th step of that rank, or as `--check-every` says |
/// | all invariants | at the end of a walk; with more than 2,000 directories, only of some walks, which the summary counts |
@Internal
@NullMarked
package tern.ceph.fuzz.generated;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
