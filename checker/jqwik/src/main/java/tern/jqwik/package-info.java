/// Generates random seeds, schedules of a protocol, and behaviours of a TLA+ spec, as parameters of
/// jqwik properties.
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.jqwik;

import org.jspecify.annotations.NullMarked;
