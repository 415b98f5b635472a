/// The replay of TLC's traces on the kernel. `TraceReplayProperties` has the properties.
///
/// A `ReplayPath` names a model and some steps, but no states. `SideBySide` takes these steps in
/// the spec, which `SharedTlc` evaluates, and in the kernel, and throws a `Mismatch` if they
/// differ. The paths come from `PathFile`, from `Counterexamples`, and from random walks. `Walker`
/// takes long walks in the kernel alone, and passes on only the steps that `Novelty` finds new.
/// `PathShrinker` shortens a path that fails, and `FailureReport` describes it. `Replay` connects
/// these parts to jqwik.
package tern.ceph.replay;
