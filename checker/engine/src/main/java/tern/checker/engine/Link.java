package tern.checker.engine;

/// A FIFO channel from one node to another. Nodes are identified by their index in
/// [NodeSystem#nodes].
///
/// @param skips whether the receiver may take a later message, which discards the messages before
///   it
public record Link(int from, int to, boolean skips) {
  /// Creates a channel whose receiver takes every message in order.
  public Link(int from, int to) {
    this(from, to, false);
  }
}
