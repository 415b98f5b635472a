/// The whole system as one value: all ranks and clients, the channels between them, the monitor,
/// and the budgets of optional actions.
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.kernel.cluster;

import org.jspecify.annotations.NullMarked;
