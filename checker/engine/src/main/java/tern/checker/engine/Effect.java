package tern.checker.engine;

/// An effect of a [Move] on a channel or on another node. A channel is identified by its index in
/// [NodeSystem#links].
///
/// @param <M> a message
public sealed interface Effect<M> {
  /// Appends a message to a channel.
  record Send<M>(int link, M message) implements Effect<M> {}

  /// Discards all messages in a channel.
  record Empty<M>(int link) implements Effect<M> {}

  /// Changes another node's local state within the same step, without using a channel. The engine
  /// computes the new local state by passing `note` to [NodeSystem#told].
  record Tell<M>(int node, Object note) implements Effect<M> {}
}
