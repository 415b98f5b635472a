package tern.runtime.local;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import tern.runtime.StopException;
import tern.runtime.wire.Frames;
import tern.runtime.wire.WireException;

/// The address on which a process listens. It is published in a file that only the file's owner can
/// read. `key` is a random number that distinguishes the process from any other that has used the
/// same port.
record ListenAddress(String host, int port, long key) {
  private static final int PROBE_MILLIS = 20;

  static boolean isName(String name) {
    return name.matches("[\\w-]{1,64}");
  }

  static Path file(Path home, String name) {
    if (!isName(name)) {
      throw new StopException(
          "invalid process name " + name + ": use 1 to 64 letters, digits, _ or -");
    }
    return home.resolve(name + ".address");
  }

  static @Nullable ListenAddress read(Path home, String name) {
    try {
      return Frames.next(
          ListenAddress.class, ByteBuffer.wrap(Files.readAllBytes(file(home, name))), Frames.LIMIT);
    } catch (NoSuchFileException | WireException _) {
      return null;
    } catch (IOException e) {
      throw new StopException("cannot read " + file(home, name), e);
    }
  }

  /// Deletes the address file of a process that no longer listens. Use this only for a name that no
  /// later process will take.
  static void deleteIfDead(Path home, String name) {
    var address = read(home, name);
    try {
      if (address != null && address.refusesConnections()) {
        Files.deleteIfExists(file(home, name));
      }
    } catch (IOException _) {
      // A leftover file does no harm.
    }
  }

  private boolean refusesConnections() throws IOException {
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, port), PROBE_MILLIS);
      return false;
    } catch (ConnectException _) {
      return true;
    }
  }

  void announce(Path home, String name) {
    var file = file(home, name);
    try {
      var fresh = Files.createTempFile(Files.createDirectories(home), name, ".new");
      try (var out = FileChannel.open(fresh, StandardOpenOption.WRITE)) {
        out.write(Frames.of(ListenAddress.class, this));
      }
      Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new StopException("cannot write " + file, e);
    }
  }
}
