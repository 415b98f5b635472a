package tern.lab.cluster;

import tern.lab.relay.Hold;
import tern.lab.relay.Relay;

/// A hold in the relay, as a plan controls it.
public record HoldHandle(Hold hold, Relay relay, Poller poller) {

  /// Waits until the first message is held.
  public void await() {
    poller.until(hold.toString(), () -> relay.hasCaught(hold));
  }

  /// Delivers the held messages, and holds no more. Does nothing the second time.
  public void release() {
    relay.release(hold);
  }
}
