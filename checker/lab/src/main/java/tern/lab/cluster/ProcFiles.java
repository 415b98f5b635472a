package tern.lab.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Reads the state of processes and TCP sockets from Linux's `/proc`.
record ProcFiles(Path proc) {
  static final ProcFiles SYSTEM = new ProcFiles(Path.of("/proc"));

  private static final int LOCALHOST = 0x0100007F;
  private static final int ESTABLISHED = 1;
  private static final int LISTEN = 10;

  /// A TCP socket of the network namespace.
  ///
  /// @param unread the number of bytes that its owner has yet to read or, for a listening socket,
  ///   the number of connections that it has yet to accept
  record Socket(int address, int port, int remotePort, int state, long unread, String inode) {
    /// Reads a line of `net/tcp`. Its fields, which colons also separate, are the slot (0), the
    /// local address and port (1, 2), the remote ones (3, 4), the state (5), the queues of output
    /// and input (6, 7), five others, and the inode (13).
    private static Socket parse(String line) {
      var fields = line.strip().split("[\\s:]+", -1);
      return new Socket(
          Integer.parseUnsignedInt(fields[1], 16),
          Integer.parseInt(fields[2], 16),
          Integer.parseInt(fields[4], 16),
          Integer.parseInt(fields[5], 16),
          Long.parseLong(fields[7], 16),
          fields[13]);
    }

    boolean listensAt(int port) {
      return state == LISTEN && this.port == port && (address == LOCALHOST || address == 0);
    }

    /// Whether this socket connects two ports. Its own port does not identify it, because Linux may
    /// use one port for connections to different targets.
    boolean connects(int from, int to) {
      return state == ESTABLISHED && port == from && remotePort == to;
    }

    boolean hasInput() {
      return (state == ESTABLISHED || state == LISTEN) && unread > 0;
    }
  }

  List<Socket> sockets() {
    try {
      return Files.readAllLines(proc.resolve("net/tcp")).stream()
          .skip(1)
          .map(Socket::parse)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean owns(long pid, Socket socket) {
    var link = Path.of("socket:[" + socket.inode() + "]");
    for (var descriptor : list(pid + "/fd")) {
      try {
        if (Files.readSymbolicLink(descriptor).equals(link)) {
          return true;
        }
      } catch (IOException _) {
        // The process has closed this descriptor.
      }
    }
    return false;
  }

  /// Whether every thread of a process waits for an event. A thread that waits for a processor or a
  /// disk, or that a signal has stopped, is not asleep.
  boolean isAsleep(long pid) {
    for (var thread : list(pid + "/task")) {
      try {
        var stat = Files.readString(thread.resolve("stat"), ISO_8859_1);
        if (!stat.startsWith(") S", stat.lastIndexOf(')'))) {
          return false;
        }
      } catch (IOException _) {
        // The thread has ended.
      }
    }
    return true;
  }

  /// Lists a directory; empty if its process has ended.
  private List<Path> list(String directory) {
    try (var entries = Files.list(proc.resolve(directory))) {
      return entries.toList();
    } catch (IOException | UncheckedIOException _) {
      return List.of();
    }
  }
}
