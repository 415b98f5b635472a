/// Runs a `Check` or a `Fuzz`, and builds its result. [CheckPlan] and [FuzzPlan] hold the settings,
/// `CheckRun` and [FuzzSearch] search, and [Questions] turns each kind of `Property` into something
/// that they evaluate. `LivenessResults` does so for liveness.
@NullMarked
package tern.engine.run;

import org.jspecify.annotations.NullMarked;
