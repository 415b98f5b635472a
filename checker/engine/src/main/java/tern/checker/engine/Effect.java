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

  /// Changes another node within the same step, without a channel: the engine passes `note` to
  /// [NodeSystem#told].
  record Tell<M>(int node, Object note) implements Effect<M> {}
}
