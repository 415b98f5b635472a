/// Finds and parses the modules of a spec, queries the tree of their formulas, and turns TLC's
/// exceptions into errors with a position.
@NullMarked
package tern.tla.child.tree;

import org.jspecify.annotations.NullMarked;
