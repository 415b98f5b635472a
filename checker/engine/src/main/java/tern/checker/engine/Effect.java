package tern.checker.engine;

/// An effect of a [Move] on a channel or on another node. A channel is identified by its index in
/// [NodeSystem#links].
///
/// @param <M> a message
public sealed interface Effect<M> {
  /// Appends a message to a channel. The harness and the commands require that the channel begins
  /// at the node that moves, unless the move puts back the message that it has received.
  record Send<M>(int link, M message) implements Effect<M> {
    public Send {
      Creations.report(null, message);
    }
  }

  /// Discards all messages in a channel.
  record Empty<M>(int link) implements Effect<M> {}

  /// Changes another node's local state within the same step, without using a channel. The engine
  /// computes the new local state by passing `note` to [NodeSystem#told].
  record Tell<M>(int node, Object note) implements Effect<M> {
    public Tell {
      Creations.report(null, note);
    }
  }
}
