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
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.checker.engine;

import org.jspecify.annotations.NullMarked;
