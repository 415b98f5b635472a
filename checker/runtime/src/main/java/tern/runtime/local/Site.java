package tern.runtime.local;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.function.Consumer;
import tern.kernel.Rank;
import tern.kernel.cluster.Model;
import tern.kernel.session.Client;
import tern.runtime.Bulletin;
import tern.runtime.Host;
import tern.runtime.Names;
import tern.runtime.StopException;
import tern.runtime.Storage;

/// The configuration of a cluster on this machine, and a factory for the resources of its
/// processes. The factory methods throw a [StopException] if a file or port is unavailable.
///
/// @param model the ranks, clients, initial tree and repairs; must be the same in every process
/// @param home the directory for journals and address files
/// @param listen the address that this process listens on; port 0 selects a free port
/// @param disk the operation that syncs journals
/// @param warnings receives one line for each incoming message that is refused, each link within
///   the cluster that fails, each caller that is disconnected, and each import that does not fit
public record Site(
    Model model, Path home, InetSocketAddress listen, Disk disk, Consumer<String> warnings) {
  /// Creates a site that listens on a free loopback port and prints warnings to standard error.
  public Site(Model model, Path home) {
    this(
        model,
        home,
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        Disk.PLAIN,
        System.err::println);
  }

  /// The open resources of one rank's process: its journal and its network endpoint.
  public record Seat(FileJournal journal, Endpoint endpoint) implements AutoCloseable {
    /// Returns a host for a `Server`, made of these resources and `storage`.
    public Host host(Storage storage) {
      return new Host(
          endpoint.transport(),
          journal,
          storage,
          endpoint.monitor(),
          endpoint,
          endpoint.requests(),
          endpoint.warnings);
    }

    @Override
    public void close() {
      endpoint.close();
      journal.close();
    }
  }

  /// Opens a rank's resources. Locks the journal before it publishes the address, so that a second
  /// process cannot take over the address of a live rank.
  public Seat rank(Rank rank) {
    var endpoint = new Endpoint(this, Names.of(rank));
    FileJournal journal = null;
    try {
      journal = new FileJournal(journal(Names.of(rank)), disk, endpoint.sockets::wake);
      endpoint.sockets.listen();
      return new Seat(journal, endpoint);
    } catch (StopException e) {
      endpoint.close();
      if (journal != null) {
        journal.close();
      }
      throw e;
    }
  }

  /// Opens the network endpoint for a `ClientNode`.
  public Endpoint client(Client client) {
    var endpoint = new Endpoint(this, client.name());
    endpoint.sockets.listen();
    return endpoint;
  }

  /// Opens the monitor's journal and network endpoint.
  ///
  /// @param observer is called with each bulletin before the monitor sends it. When the monitor
  ///   restarts, it is also called with the latest bulletin in the journal.
  public MonitorServer monitor(Consumer<Bulletin> observer) {
    return new MonitorServer(this, observer);
  }

  /// Opens a new connection for sending requests to the cluster.
  public Caller caller() {
    return new Caller(this);
  }

  Path journal(String name) {
    return home.resolve(name + ".journal");
  }
}
