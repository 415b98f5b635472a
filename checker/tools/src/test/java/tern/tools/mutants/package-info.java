/// Mutation analysis of the kernel: changes one expression at a time, and checks that some property
/// is then violated. `docs/performance.md` has the results.
///
/// A mutant makes a condition constant, drops a message or another effect, keeps a pin, skips an
/// update, or swaps two operations.
///
/// 1. The JDK's compiler finds the candidate changes in the code of ranks and clients. It skips
///    assertions, kill points, conditions that bind a pattern variable, the state records that use
///    Lombok, and the packages `invariant`, `cluster` and `tern.kernel` itself.
/// 2. A candidate's name consists of its class, method and source text. The names are hashed with
///    random seed 878229, and the 500 with the lowest hashes become the mutants, so an edit of the
///    kernel barely changes the sample.
/// 3. All mutants are compiled into one copy of the kernel, and a run-time switch selects one of
///    them, but only while a step is computed. Properties and initial states use the original code.
/// 4. The models of at most 60,000 states are explored under the repaired protocol, smallest first.
///    A mutant is explored on each model in which it changes a step, until it is caught. A liveness
///    property counts only on models where the unmodified kernel satisfies it.
@Internal
@NullMarked
package tern.tools.mutants;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
