/// The packages below read TLA+ modules, configurations and traces, and run TLC. This package has
/// only the types that both Tern's JVM and TLC's use. All of them are internal.
@NullMarked
package tern.tla;

import org.jspecify.annotations.NullMarked;
