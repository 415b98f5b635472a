/// Model-checks and fuzzes a protocol written in Java. Implement [StateMachine], or [ActorSystem]
/// for a protocol with messages. State each requirement as a [Property], and run [Check] or [Fuzz].
///
/// In this example, two clients each read a counter and then write back one more. The check tries
/// every order of their steps, and prints the shortest one in which an update is lost:
///
/// ```java
/// import java.util.*;
/// import tern.checker.engine.Step;
/// import tern.harness.*;
///
/// record Counter() implements StateMachine<Counter.State, String> {
///   // `read` has the value that each client has read, and `done` the clients that have written.
///   record State(int value, Map<String, Integer> read, Set<String> done) {}
///
///   public State initial() {
///     return new State(0, Map.of(), Set.of());
///   }
///
///   public List<Step<State, String>> steps(State now) {
///     var steps = new ArrayList<Step<State, String>>();
///     for (var client : List.of("ann", "bob")) {
///       if (!now.read().containsKey(client)) {
///         var read = Copy.with(now.read(), client, now.value());
///         steps.add(new Step<>("Read(" + client + ")", new State(now.value(), read, now.done())));
///       } else if (!now.done().contains(client)) {
///         var done = Copy.with(now.done(), client);
///         var next = new State(now.read().get(client) + 1, now.read(), done);
///         steps.add(new Step<>("Write(" + client + ")", next));
///       }
///     }
///     return steps;
///   }
///
///   public static void main(String[] args) {
///     var check = Check.of(new Counter()).always("NoneLost", it -> it.value() == it.done().size());
///     System.out.println(check.run()); // in a test, call check.requireHolds()
///   }
/// }
/// ```
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
///
/// ## The classes by job
///
/// The classes without a link are internal.
///
/// - **Declaring a protocol:** [StateMachine], [Property], [Promises], [Assumes], [Fairness],
///   [Symmetric], [SpecMapping], [SpecTag], [Copy], [Unreliable], [Fault], `PropertyLists`,
///   `SelfDescribing`.
/// - **Declaring actors:** [ActorSystem], [Actors], [Actor], [ActorGroup], [Address], [ActorEvent],
///   [Envelope], [World], [HistoryVariable], `ActorSteps`.
/// - **Running actors as nodes:** `ActorNodes`, `ActorState`, `Roster`, `ActorDirectory`,
///   `ActorBudgets`, `HandlerContext`, `HandlerChoices`, `DeferredFailure`, `HistoryVariables`,
///   `WorldVariables`.
/// - **Model checking:** [Check], [Result], [Violation], [Stage], [StageResult], `Trial`,
///   `CheckPlan`, `SearchSpace`, `CheckRun`, `CheckListener`, `ResultBuilder`, `Counterexamples`,
///   `Decisions`, `ResultText`, `LivenessResults`, `FairSteps`, `DeadEnds`.
/// - **Reducing a search:** `SymmetryReduction`, `SymmetrySample`, `ActorSymmetry`,
///   `HandlerSymmetry`, `AddressRenaming`, `ColourRefinement`, `SymmetryTerm`, `StaleReduction`.
/// - **Advice after a limit:** [UnboundedException], `LimitAdviser`, `LimitAdvice`, `LevelSizes`,
///   `StateSample`, `StateFields`, `IgnoredMessages`.
/// - **Fuzzing:** [Fuzz], [FuzzResult], [Schedule], [Sampler], `FuzzPlan`, `FuzzSearch`,
///   `FuzzListener`, `FuzzFinding`, `FuzzOutcome`, `SystemUnderTest`, `Replayer`, `JqwikSummary`,
///   `StableText`, `CoverageSummary`.
/// - **Fuzzing mutable code:** [Simulation], `MutableSubject`, `NamedStepsSubject`,
///   `SimulatorSubject`, `SimulationContext`, `CurrentStep`, `Timelines`.
/// - **The simulator:** [Simulator], [SimulatedNode], [SimulatedNetwork], [SimulatedStep],
///   `SimulatedExecutor`, `SimulatedTime`, `EnabledStep`, `Packet`, `CalmPhase`.
/// - **Delaying tasks in the simulator:** `DelayPolicy`, `WalkDelays`, `BlockingMonitor`.
/// - **Linearizability:** [History], [HistoryResult], [Sequential], [Register], `Linearizer`,
///   `HistoryValue`, `HistoryDiagram`.
/// - **Verdicts, errors and warnings:** [Verdict], `Judgement`, `Skips`, `Mistakes`,
///   `VacuousPasses`, `IgnoredDeclarations`, `PurityCheck`, `FieldWatch`, `DeterminismCheck`,
///   `SimulationWarnings`, `SimulationChecklists`, `DeclaredActions`, `Checklist`.
/// - **Taking the steps of a trace:** [Walk], `Interpreter`, `Snapshot`, `StateParts`, `OnThrow`,
///   `ThrowingStep`, `TraceEnd`.
/// - **Describing steps and values:** `TransitionDescriber`, `SimulatorRecorder`, [Happening],
///   `ActorEventText`, `ChosenValues`, `EffectLines`, `StateLines`, `Differences`, `ListChanges`,
///   `ValueFormat`, [Plain], [OneLine].
/// - **Drawing a trace:** [Paper], `SequenceDiagram`, `TraceText`, [Lanes], `BriefFailure`,
///   `FailureReport`, `Diagram`.
/// - **Data for the browser page:** `Page*`, `StepTitle`, `NodeFields`, `SimulatorPage`,
///   `TraceFiles`.
@NullMarked
package tern.harness;

import org.jspecify.annotations.NullMarked;
