/// The fuzzer: random walks over a system's steps, schedulers, a corpus of novel states, and the
/// shrinking of violations. A schedule is a list of step names.
///
/// Internal: this package may change with any release; programs use `tern.harness.Fuzz`.
@NullMarked
package tern.checker.engine.fuzz;

import org.jspecify.annotations.NullMarked;
