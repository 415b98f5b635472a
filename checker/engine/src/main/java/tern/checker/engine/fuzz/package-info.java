/// The fuzzer: random walks over a system's steps, schedulers, a corpus of novel states, and the
/// shrinking of violations. A schedule is a list of step names.
///
/// Programs use `tern.harness.Fuzz`.
@Internal
@NullMarked
package tern.checker.engine.fuzz;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
