/// The whole system as one value: all ranks and clients, the channels between them, the monitor,
/// and the budgets of optional actions.
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.kernel.cluster;

import org.jspecify.annotations.NullMarked;
