/// The fuzzer: random walks over a system's steps, schedulers, a corpus of novel states, and the
/// shrinking of violations. A schedule is a list of step names.
///
/// Each class uses only those below it:
///
/// | class | job |
/// |---|---|
/// | `Campaign` | runs rounds on several threads or JVMs, and shares the `Corpus` between them |
/// | `Fuzzer`, `SampledWalk` | takes the walks of one thread; takes a single walk for jqwik |
/// | `WalkKinds` | chooses the kind of the next walk |
/// | `ScheduledWalks`, `HoldSearch`, `EvaluatorWalks` | take a walk of one kind |
/// | `Scheduler`, `PhasedScheduler` | pick the next step of a scheduled walk |
/// | `Stepper` | takes each step, and notes its violations and its coverage |
///
/// `Triage` then picks the distinct violations, and `Shrinker` shortens them.
///
/// Programs use `tern.harness.Fuzz`.
@Internal
@NullMarked
package tern.checker.engine.fuzz;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
