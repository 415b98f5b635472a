/// The optional actions of the environment (the balancer, client requests and cache trimming), and
/// the actions that end those requests.
///
/// Stable: the signatures of this package stay compatible in later releases.
@NullMarked
package tern.kernel.environment;

import org.jspecify.annotations.NullMarked;
