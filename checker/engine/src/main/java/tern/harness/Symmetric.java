package tern.harness;

/// An interface through which a [StateMachine] declares that some of its states are equivalent,
/// usually because they differ only in the names of interchangeable processes. The declaration has
/// no effect unless [Check#symmetry()] or `--symmetry` asks for the reduction.
///
/// Tern tests the declaration on the properties in every state, and on the steps in a sample of up
/// to 2,000 states.
///
/// @param <S> a state
public interface Symmetric<S> {

  /// Returns one state out of those that are equivalent to `state`, and the same one for all of
  /// them. Typically it sorts the processes by everything that the state holds about them.
  S representative(S state);
}
