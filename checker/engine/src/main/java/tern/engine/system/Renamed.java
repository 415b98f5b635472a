package tern.engine.system;

import java.util.List;
import java.util.stream.Stream;
import tern.checker.engine.NodeSystem;

/// A [NodeSystem] whose steps had other names in an earlier release. Corpora and lessons may still
/// have those names.
public interface Renamed {
  /// Returns systems that have the same steps from each state under former names, the latest first.
  List<NodeSystem<?, ?, ?, ?>> withFormerNames();

  /// Returns the result of [#withFormerNames]; none unless `system` has been renamed.
  @SuppressWarnings("unchecked") // only the names differ
  static <S, N, M, E> Stream<NodeSystem<S, N, M, E>> former(NodeSystem<S, N, M, E> system) {
    return system instanceof Renamed renamed
        ? renamed.withFormerNames().stream().map(it -> (NodeSystem<S, N, M, E>) it)
        : Stream.empty();
  }
}
