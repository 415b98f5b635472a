package tern.lab.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import tern.lab.relay.Relay;
import tern.lab.relay.RelayLink;

/// Routes every connection in the sandbox through the relay, and names the processes at its ends.
///
/// The daemons listen on 127.0.0.1. An nftables rule diverts connections from there to the same
/// port of 127.0.0.2, where the relay listens. The relay connects to 127.0.0.3, which a second rule
/// translates to 127.0.0.1.
final class RelayRouting {
  static final int FIRST_PORT = 6800;
  static final int LAST_PORT = 6823;
  private static final int MONITOR_PORT = 3300;

  private static final String RULES =
      """
      table ip relay {
        chain output {
          type nat hook output priority -100;
          ip daddr 127.0.0.1 ip protocol tcp dnat to 127.0.0.2;
          ip daddr 127.0.0.3 ip protocol tcp dnat to 127.0.0.1;
        };
      }
      """;

  private final Relay relay;
  private final Processes processes;
  private final Set<RelayLink> refused = ConcurrentHashMap.newKeySet();

  RelayRouting(Relay relay, Processes processes) {
    this.relay = relay;
    this.processes = processes;
  }

  void start(Sandbox sandbox) throws IOException {
    sandbox.runTool("nft", "nftables", RULES.replace('\n', ' '));
    listen(MONITOR_PORT);
    for (int port = FIRST_PORT; port <= LAST_PORT; port++) {
      listen(port);
    }
  }

  /// Refuses new connections on a link.
  void refuse(RelayLink link) {
    refused.add(link);
  }

  void accept(RelayLink link) {
    refused.remove(link);
  }

  void acceptAll() {
    refused.clear();
  }

  private void listen(int port) throws IOException {
    var server = new ServerSocket(port, 0, InetAddress.ofLiteral("127.0.0.2"));
    Thread.startVirtualThread(() -> {
      while (!server.isClosed()) {
        try {
          forward(server.accept(), port);
        } catch (IOException _) {
          // An end of the connection has gone. Ceph connects again if it still needs to.
        }
      }
    });
  }

  private void forward(Socket caller, int port) throws IOException {
    try {
      var sockets = ProcFiles.SYSTEM.sockets();
      var link =
          owner(sockets, it -> it.connects(caller.getPort(), port))
              .flatMap(from ->
                  owner(sockets, it -> it.listensAt(port)).map(to -> new RelayLink(from, to)))
              .filter(it -> !refused.contains(it))
              .orElseThrow(() -> new IOException("refused"));
      relay.connect(link, caller, new Socket(InetAddress.ofLiteral("127.0.0.3"), port));
    } catch (IOException e) {
      caller.close();
      throw e;
    }
  }

  private Optional<String> owner(List<ProcFiles.Socket> sockets, Predicate<ProcFiles.Socket> test) {
    return sockets.stream()
        .filter(test)
        .flatMap(socket ->
            processes.running().entrySet().stream()
                .filter(process -> ProcFiles.SYSTEM.owns(process.getValue(), socket))
                .map(process -> process.getKey()))
        .findFirst();
  }
}
