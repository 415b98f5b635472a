/// Mutation analysis of the kernel: changes one expression at a time, and checks that some property
/// is then violated. `docs/performance.md` describes the method and the results.
@Internal
@NullMarked
package tern.checker.tools.mutants;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
