/// Mutation analysis of the protocol: one expression of the kernel is changed, and the properties
/// are to notice. `docs/mutants.md` has the method and the results.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.mutants;

import org.jspecify.annotations.NullMarked;
