/// Random walks over the steps of a system: schedulers, a corpus of novel states, and the reduction
/// of what they find. A schedule is a list of the names of steps.
///
/// Internal: this package may change with any release; programs use `tern.harness.Fuzz`.
@NullMarked
package tern.checker.engine.fuzz;

import org.jspecify.annotations.NullMarked;
