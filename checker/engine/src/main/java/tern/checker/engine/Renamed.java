package tern.checker.engine;

import java.util.Optional;

/// A [NodeSystem] whose steps had other names in an earlier release. Corpora and lessons may still
/// have those names.
@Internal
public interface Renamed {
  /// Returns a system that has the same steps from each state, under their former names.
  NodeSystem<?, ?, ?, ?> withFormerNames();

  /// Returns the result of [#withFormerNames], if `system` has been renamed.
  @SuppressWarnings("unchecked") // only the names differ
  static <S, N, M, E> Optional<NodeSystem<S, N, M, E>> former(NodeSystem<S, N, M, E> system) {
    return system instanceof Renamed it
        ? Optional.of((NodeSystem<S, N, M, E>) it.withFormerNames())
        : Optional.empty();
  }
}
