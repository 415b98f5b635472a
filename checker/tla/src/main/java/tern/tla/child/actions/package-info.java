/// Loads a spec into TLC, and splits its formulas: the next-state relation into named actions, and
/// each property into its conjuncts.
@NullMarked
package tern.tla.child.actions;

import org.jspecify.annotations.NullMarked;
