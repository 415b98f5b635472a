/// Tests ordinary Java code against a TLA+ spec. Begin with [tern.spec.Spec].
///
/// Stable: programs may rely on this package.
@NullMarked
package tern.spec;

import org.jspecify.annotations.NullMarked;
