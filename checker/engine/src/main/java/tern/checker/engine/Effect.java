package tern.checker.engine;

import tern.engine.usercode.StepCreationHook;

/// An effect of a [Move] on a channel or on another node. A channel is identified by its index in
/// [NodeSystem#links].
///
/// @param <M> a message
public sealed interface Effect<M> {
  /// Adds a message to a channel. The harness and the commands require that the node that moves is
  /// the [sender][Link#sender], unless the move puts back the message that it has received.
  record Send<M>(int link, M message) implements Effect<M> {
    public Send {
      StepCreationHook.reportEffect(message);
    }
  }

  /// Discards all messages in a channel.
  record Empty<M>(int link) implements Effect<M> {}

  /// Changes another node's local state within the same step, without using a channel. The engine
  /// computes the new local state by passing `note` to [NodeSystem#told].
  record Tell<M>(int node, Object note) implements Effect<M> {
    public Tell {
      StepCreationHook.reportEffect(note);
    }
  }

  /// Loses the message that [NodeSystem#receive] was given, instead of delivering it. The message
  /// leaves its channel, even a [Link.Kind#SET].
  record Lose<M>() implements Effect<M> {}

  /// Duplicates the message that [NodeSystem#receive] was given, instead of delivering it. The
  /// message keeps its position and gains a copy, except in a [Link.Kind#SET].
  record Duplicate<M>() implements Effect<M> {}

  /// Discards the messages of one sender in an [inbox][Link#inbox].
  record Disconnect<M>(int link, int sender) implements Effect<M> {}
}
