package tern.checker.engine;

import java.util.Objects;

/// A channel to a node. Nodes are identified by their index in [NodeSystem#nodes].
///
/// A system is quiescent only if no message is in flight. A channel of the kind `SET` keeps its
/// messages after delivery, so such a message counts as in flight only while a weakly fair step can
/// receive it.
///
/// @param from the sender, or [#ANY] for an [#inbox]
/// @param skips whether the receiver may take a later message, which discards the messages before
///   it. Only a FIFO channel from one sender can allow this.
public record Link(int from, int to, boolean skips, Kind kind) {
  /// The sender of an [#inbox].
  public static final int ANY = Integer.MIN_VALUE;

  /// The order in which a channel delivers its messages.
  public enum Kind {
    /// The messages of each sender arrive in the order in which they were sent.
    FIFO,
    /// Messages arrive in any order. Equal messages give one step, which takes one of them.
    BAG,
    /// Messages arrive in any order and any number of times. The channel holds no two equal
    /// messages, and a message stays in it after delivery.
    SET
  }

  public Link {
    Objects.requireNonNull(kind, "kind");
    if (skips && (from == ANY || kind != Kind.FIFO)) {
      throw new IllegalArgumentException("only a FIFO link from one sender can skip messages");
    }
  }

  /// Creates a FIFO channel whose receiver takes every message.
  public Link(int from, int to) {
    this(from, to, /* skips= */ false);
  }

  /// Creates a FIFO channel.
  public Link(int from, int to, boolean skips) {
    this(from, to, skips, Kind.FIFO);
  }

  /// Creates a channel of the given kind from one sender.
  public Link(int from, int to, Kind kind) {
    this(from, to, /* skips= */ false, kind);
  }

  /// Returns a channel on which every node can send, including the receiver. Its messages must
  /// implement [Mail]. An inbox for each node is faster to explore than a channel for each pair.
  public static Link inbox(int to, Kind kind) {
    return new Link(ANY, to, kind);
  }

  /// Whether all nodes share this channel.
  public boolean isInbox() {
    return from == ANY;
  }

  /// Whether this is a FIFO channel from one sender.
  public boolean isQueue() {
    return !isInbox() && kind == Kind.FIFO;
  }

  /// Returns the node that has sent a message in this channel.
  public int sender(Object message) {
    return isInbox() ? ((Mail) message).sender() : from;
  }
}
