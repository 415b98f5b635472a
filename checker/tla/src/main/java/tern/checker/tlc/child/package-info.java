/// The code that runs in the child JVM and calls TLC. The parent exchanges [tern.checker.tlc.wire]
/// frames with it over standard input and output.
///
/// TLC keeps its state in static fields, so each child JVM reads only one spec.
///
/// ## The classes by job
///
/// - **Running the process:** `ChildMain`, `FrameQueue`, `Console`, `LoopbackSockets`.
/// - **Repairing the bundled TLC:** `TlcPatches`, `TlcRepairs`.
/// - **Loading a spec:** `LoadedSpec`, `Sany`, `ModuleFinder`, `LibraryOverrides`, `Proofs`,
///   `ProofLibraries`, `CommunityOperators`, `ConstantValues`, `StateLevel`, `Assumptions`,
///   `PlusCal`.
/// - **Reading its formulas:** `Formulas`, `SpecTree`, `UsedDefinitions`, `StatePredicate`,
///   `Conjuncts`, `TemporalProperties`.
/// - **Remarking on it:** `RemarkFinder`, `RandomOperators`.
/// - **Splitting its actions:** `ActionSplitter`, `NamedAction`, `ActionFragments`,
///   `ActionNumbers`, `OperatorRoles`, `PieceSplitter`, `Piece`.
/// - **Naming a step:** `InnerActions`, `Branches`, `Branch`, `Call`, `Chain`, `ChoiceNames`.
/// - **Running TLC's search:** `CheckJob`, `CheckReport`, `GraphWriter`, `PredicateValues`,
///   `TlcCounterexample`.
/// - **Answering requests:** `Service`, `RequestHandler`, `Evaluation`, `EvaluationThread`,
///   `OmittedValues`, `ConditionProbe`.
/// - **Taking random walks:** `WalkSeries`, `WalkPrefix`, `WalkArchive`, `WeightedSteps`,
///   `ArgumentBias`.
/// - **Finding the failing part of an invariant:** `FailingPart`, `PartScope`, `PartValues`,
///   `PartLine`, `Membership`.
/// - **Converting values:** `TlcEncoder`, `TlcDecoder`, `TlcValues`, `Domain`, `ModelValues`,
///   `IdentityNumbers`.
/// - **Reporting errors:** `Messages`, `BundledRecorder`, `ExternalTlcRecorder`, `TlcErrors`,
///   `ErrorDetails`, `TemporalConstants`, `FaultException`.
@Internal
@NullMarked
package tern.checker.tlc.child;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
