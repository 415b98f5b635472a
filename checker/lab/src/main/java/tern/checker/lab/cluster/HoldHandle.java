package tern.checker.lab.cluster;

import tern.checker.lab.relay.Hold;
import tern.checker.lab.relay.Relay;

/// A hold in the relay, as a plan controls it.
public final class HoldHandle {
  private final Hold hold;
  private final Relay relay;
  private final Poller poller;

  HoldHandle(Hold hold, Relay relay, Poller poller) {
    this.hold = hold;
    this.relay = relay;
    this.poller = poller;
  }

  /// Waits until the first message is held.
  public void await() {
    poller.until(hold.toString(), () -> relay.hasCaught(hold));
  }

  /// Delivers the held messages, and holds no more. Does nothing the second time.
  public void release() {
    relay.release(hold);
  }
}
