package tern.checker.engine;

/// A message that knows its sender, as every message in an [inbox][Link#inbox] must. Messages from
/// different senders must not be equal.
public interface Mail {
  /// Returns the index of the sending node.
  int sender();

  /// Returns the part of the message that diagrams show.
  Object content();
}
