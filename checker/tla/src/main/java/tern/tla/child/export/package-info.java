/// Exports a loaded spec as a [tern.tla.formula.ResolvedSpec], for Tern's own evaluator. The export
/// follows SANY's tree and TLC's reading of the configuration, but takes no value that TLC has
/// computed for a definition.
@NullMarked
package tern.tla.child.export;

import org.jspecify.annotations.NullMarked;
