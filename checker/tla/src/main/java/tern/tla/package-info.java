/// [UserError], the exception for errors that the user can correct. The packages below read TLA+
/// modules, configurations and traces, and run TLC. They are all internal, as is this one.
@NullMarked
package tern.tla;

import org.jspecify.annotations.NullMarked;
