package tern.tla.child.patch;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.rmi.server.RMISocketFactory;

/// Keeps Java RMI on the loopback interface. TLC's set of fingerprints is a remote object even in a
/// local run, and would listen on every interface.
public final class LoopbackSockets extends RMISocketFactory {
  @Override
  public ServerSocket createServerSocket(int port) throws IOException {
    return new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), port);
  }
}
