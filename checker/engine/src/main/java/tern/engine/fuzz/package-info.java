/// Chooses random walks, and keeps a corpus of novel states. A schedule is a list of step names.
///
/// Each row uses only those below it:
///
/// | class | job |
/// |---|---|
/// | `Campaign` | runs rounds on several threads or JVMs, and shares the `Corpus` between them |
/// | `Fuzzer`, `SampledWalk` | takes the walks of one thread; takes a single walk for jqwik |
/// | `WalkKinds` | chooses the kind of the next walk, by the user's `Strategy` |
/// | `ScheduledWalks`, `HoldSearch`, `EvaluatorWalks` | take a walk of one kind |
/// | `Scheduler`, `PhasedScheduler` | pick the next step of a scheduled walk |
/// | `Stepper` | takes each step, and notes its violations and its coverage |
@NullMarked
package tern.engine.fuzz;

import org.jspecify.annotations.NullMarked;
