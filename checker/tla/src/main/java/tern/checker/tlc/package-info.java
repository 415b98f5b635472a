/// The steps of a spec: [ActionCall] is an action with its arguments, and [TraceStep] adds the
/// state that it leads to. The code that runs TLC is in `tern.tla.tlc`.
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.checker.tlc;

import org.jspecify.annotations.NullMarked;
