package tern.runtime;

import org.jspecify.annotations.Nullable;

/// Carries messages between ranks and clients.
///
/// Contract: between two live processes, every message arrives exactly once, intact and in order.
/// If the sender dies, its last messages may be lost. A message for an incarnation must never reach
/// an earlier incarnation. A message for a dead incarnation may be lost, or may reach a later one.
/// A transport that has lost a message between live processes must stop the receiver before it
/// delivers a later one.
public interface Transport {
  /// Sends a message without blocking.
  void send(Parcel parcel);

  /// Returns the next message that has arrived, or null. Must not block.
  @Nullable Parcel receive();
}
