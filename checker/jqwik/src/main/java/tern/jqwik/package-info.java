/// Generates random schedules of a protocol, and random behaviours of a TLA+ spec, as parameters of
/// jqwik properties.
///
/// Stable: programs may rely on this package.
@NullMarked
package tern.jqwik;

import org.jspecify.annotations.NullMarked;
