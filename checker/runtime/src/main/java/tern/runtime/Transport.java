package tern.runtime;

import org.jspecify.annotations.Nullable;

/// Carries parcels between ranks and clients.
///
/// Contract: between two processes that both live, every parcel arrives once, whole and in order.
/// Of what a process sent before it died, the end may be missing. A parcel for an instance must not
/// go to its predecessor; one for a dead instance may be lost, or reach the successor.
public interface Transport {
  /// Sends without waiting for the receiver.
  void send(Parcel parcel);

  /// The next parcel that has arrived, or null.
  @Nullable Parcel receive();
}
