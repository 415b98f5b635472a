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

/// A cluster on this machine. What it opens throws a [StopException] if it cannot be had.
///
/// @param model the ranks, clients, first tree and repairs; the same in every process
/// @param home where journals and addresses are
/// @param listen where a process listens; port 0 is any that is free
/// @param disk how journals are synced
/// @param warnings takes a line for each message that is refused
public record Site(
    Model model, Path home, InetSocketAddress listen, Disk disk, Consumer<String> warnings) {
  /// On loopback, with warnings on the standard error.
  public Site(Model model, Path home) {
    this(
        model,
        home,
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        Disk.PLAIN,
        System.err::println);
  }

  /// The journal and the sockets of a rank.
  public record Seat(FileJournal journal, Endpoint endpoint) implements AutoCloseable {
    /// With a storage, all that a `Server` needs.
    public Host host(Storage storage) {
      return new Host(
          endpoint.transport(),
          journal,
          storage,
          endpoint.monitor(),
          endpoint,
          endpoint.requests());
    }

    @Override
    public void close() {
      endpoint.close();
      journal.close();
    }
  }

  /// Takes a rank's journal, and only then its address.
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

  /// The sockets of a `ClientNode`.
  public Endpoint client(Client client) {
    var endpoint = new Endpoint(this, client.name());
    endpoint.sockets.listen();
    return endpoint;
  }

  /// The monitor.
  ///
  /// @param observer sees each bulletin before anybody else, and the last again after a restart
  public MonitorServer monitor(Consumer<Bulletin> observer) {
    return new MonitorServer(this, observer);
  }

  /// A new user.
  public Caller caller() {
    return new Caller(this);
  }

  Path journal(String name) {
    return home.resolve(name + ".journal");
  }
}
