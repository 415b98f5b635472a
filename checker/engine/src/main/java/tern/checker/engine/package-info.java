/// An explicit-state model checker for systems of pure nodes and channels. Implement [NodeSystem],
/// and pass it to an [Explorer] to get a [StateGraph]. The search is breadth first and stores every
/// state exactly. The package `tern.harness` offers a simpler entry point.
///
/// A step depends only on one node's value and one message, so it is computed once and cached. Node
/// values, messages and channel contents get integer ids, a state is a short vector of ids
/// (`VectorTree`), and computing successors is a series of table lookups ([Expander]). For steps
/// that commute, only one order is looked up ([SleepSets]). The package is independent of any
/// protocol.
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
///
/// ## The classes by job
///
/// The classes without a link are internal.
///
/// - **Declaring a system:** [NodeSystem], [Move], [Effect], [Link], [Mail], [Step], [Question],
///   [Encoding], [Outline].
/// - **Optional abilities of a system:** [Bounded], `Trusted`, `Fallible`, `SpecBacked`,
///   `FairMoves`, `Prefetching`, `ProjectedTest`, `SelfWalking`, `Renamed`, `NodeSymmetry`.
/// - **Guarding a user's code:** [InvalidProtocolException], [ExplorationException], `Guard`,
///   `PropertyGuard`, `MoveRules`, `StepWatch`, `StepCreationHook`, `ChangeWatch`,
///   `MutationFingerprint`, `Unreadable`, `MergeCheck`, `MergedValues`, `ApartSearch`,
///   `OnException`, `Thrown`.
/// - **Running a search:** [Explorer], [Limits], [Stop], [ExploreProgress], `SearchTask`,
///   `EarlyStop`, `Exploration`, `ExplorationTotals`, `LimitMonitor`, `ViolationWatch`, `Worker`,
///   `Chunk`, `StateBatch`, `Successors`.
/// - **Computing successors:** `Expander`, `TransitionCache`, `ThreadCache`, `Trigger`,
///   `PackedMoves`, `MovePacker`, `IdTables`, `Interner`, `ValueCodes`, `LinkContents`, `Channels`,
///   `BudgetTable`.
/// - **Computing the successors of a state machine:** `StateMachines`, `MachineExpander`,
///   `StateVectorCodec`, `CopyCache`.
/// - **Evaluating properties:** `PropertyEvaluator`, `StateView`, `NodeFacts`, `ProjectionCache`,
///   `ProjectedResults`, `StatePairTest`, `ResultCounts`, `CachedPredicate`, `LazyState`,
///   `IdleSteps`.
/// - **Skipping orders and symmetric states:** `SleepSets`, `SleepTracker`, `Commutation`,
///   `TransitionClasses`, `RenamingCache`.
/// - **Dropping stale messages:** `StaleDropping`, `StaleSearch`, `Round`, `StaleMessages`,
///   `IdleMessages`, `ViewGraph`, `DropCheck`, `UnreducedPaths`, `StaleReport`.
/// - **Results:** [StateGraph], [Cursor], [Path], [QuestionResult], [Footprint], `LazyStateGraph`,
///   [Counterparts], `Warning`, `Doubt`.
/// - **Checkpoints:** [Checkpoints], [CheckpointException], `CheckpointSummary`, [CheckpointFile],
///   `CheckpointSlot`, `Saved*`, `DiskSync`.
/// - **Searching in several processes:** `DistributedSystem`, `DistributedWorker`, `GlobalIds`,
///   `SharedCounts`.
/// - **A system as the fuzzer drives it:** [Strategy], `Subject`, `Walker`, `WalkerView`,
///   `LivenessWatch`, `MachineWalker`, `MachineChoices`, `CurrentViolations`, [Census],
///   `ShrinkingFailure`.
/// - **A walker's steps and caches:** `EnabledMove`, `EnabledMoves`, `StepOrder`, `StepTexts`,
///   `JavaValueOrder`, `WalkCache`, `MoveCache`, `CachedMove`, `ShapeCache`.
/// - **Text and annotations:** `Text`, `Ascii`, `Shell`, `Internal`.
@NullMarked
package tern.checker.engine;

import org.jspecify.annotations.NullMarked;
