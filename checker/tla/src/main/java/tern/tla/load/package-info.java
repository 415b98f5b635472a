/// Loads a spec: finds its modules and its configuration, starts TLC on them ([SpecEvaluator]), and
/// explains what fails.
@NullMarked
package tern.tla.load;

import org.jspecify.annotations.NullMarked;
