package tern.checker.engine;

/// An internal node value that adds to a value of a stable type. A [Question] receives only that
/// value, so that a question which tests for the stable type still applies to the node.
@Internal
public interface ExtendedNode<N> {
  /// Returns the value without the additions.
  N node();

  /// Returns a node's value without any additions.
  @SuppressWarnings("unchecked") // N is the node type of the system that has this value
  static <N> N plain(N value) {
    return value instanceof ExtendedNode<?> extended ? (N) extended.node() : value;
  }
}
