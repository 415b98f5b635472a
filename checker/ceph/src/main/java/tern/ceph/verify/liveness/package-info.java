/// Checks the liveness of Ceph's protocol and explains its counterexamples. [LivenessProperties]
/// defines the tasks that must end. [FairSource] defines the steps for which weak fairness is
/// assumed.
@Internal
@NullMarked
package tern.ceph.verify.liveness;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
