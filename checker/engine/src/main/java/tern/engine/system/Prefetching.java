package tern.engine.system;

import java.util.List;

/// A `NodeSystem` that computes the steps and properties of many states faster together than one by
/// one, such as one that must ask another process.
///
/// @param <S> a state
public interface Prefetching<S> {
  /// Announces the states that the calling thread is about to expand. Must not throw: a failure
  /// belongs to the expansion of its state.
  void prefetch(List<S> states);
}
