package tern.tools.bench;

import java.rmi.server.RMISocketFactory;
import tern.tla.child.patch.LoopbackSockets;
import tlc2.TLC;

/// Starts TLC unchanged, except that it listens only on the loopback interface.
final class LoopbackTlc {
  private LoopbackTlc() {}

  static void main(String[] args) throws Exception {
    RMISocketFactory.setSocketFactory(new LoopbackSockets());
    TLC.main(args);
  }
}
