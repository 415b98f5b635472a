/// The formulas of a spec as plain data. TLC's process parses the spec, resolves its names under
/// the configuration, and sends a [ResolvedSpec]. The evaluator therefore needs none of TLC's
/// classes.
@NullMarked
package tern.tla.formula;

import org.jspecify.annotations.NullMarked;
