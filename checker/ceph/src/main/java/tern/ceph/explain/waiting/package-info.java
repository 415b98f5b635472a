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
///
/// | symbol | meaning | `verdict` in JSON |
/// |---|---|---|
/// | `←` | the next cause in the chain, or the steps that lead to a later obstacle | |
/// | `▶` | The wait can end, and this is the first step towards that. | `somebody` |
/// | `▷` | another kind of step that would end the wait immediately | |
/// | `✗` | The wait cannot end. | `nobody`; `deadlock` in a cycle of waits; `abort` if an assertion must fail |
/// | `?` | The search reached its limit of 5,000 states. | `undecided` |
@Internal
@NullMarked
package tern.ceph.explain.waiting;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
