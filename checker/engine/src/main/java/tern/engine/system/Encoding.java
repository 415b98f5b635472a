package tern.engine.system;

/// Converts the node values, messages and events of a system to bytes and back, for checkpoints.
/// Decoding the bytes of a value must return an equal value.
///
/// @param <N> the value of a node
/// @param <M> a message
/// @param <E> an event: an action with its parameters
public interface Encoding<N, M, E> {

  /// Encodes a node's value.
  byte[] ofNode(N value);

  /// Decodes the bytes from [#ofNode] to a node's value.
  N node(byte[] bytes);

  /// Encodes a message.
  byte[] ofMessage(M message);

  /// Decodes the bytes from [#ofMessage] to a message.
  M message(byte[] bytes);

  /// Encodes an event.
  byte[] ofEvent(E event);

  /// Decodes the bytes from [#ofEvent] to an event.
  E event(byte[] bytes);
}
