/// The whole system as one value: all ranks and clients, the channels between them, the monitor,
/// and the budgets of optional actions.
///
/// Stable: the signatures of this package stay compatible in later releases.
@NullMarked
package tern.kernel.cluster;

import org.jspecify.annotations.NullMarked;
