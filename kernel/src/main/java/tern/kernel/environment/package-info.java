/// The optional actions of the environment (the balancer, client requests and cache trimming), and
/// the actions that end those requests.
@NullMarked
package tern.kernel.environment;

import org.jspecify.annotations.NullMarked;
