/// The report of `--waiting`: the things that each migration, recovery and stop waits for in one
/// state of the cluster, and whether each wait can end.
///
/// ```text
/// PendingActivity = Activity Wait*   an activity, such as an export, and everything that it needs
/// Wait            = what Blocker?    one missing thing
/// Blocker         = Pending event    a step that is enabled, such as the delivery of a message
///                 | Behind Wait      another wait
/// ```
///
/// [PendingActivities] and the classes that it calls describe only the given state, and predict
/// nothing. [Chain] follows the blockers of a wait. [WaitSearch] runs the kernel forward to decide
/// whether the wait can end, and [Reporter] combines the chain and the verdict.
@Internal
@NullMarked
package tern.checker.ceph.waiting;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
