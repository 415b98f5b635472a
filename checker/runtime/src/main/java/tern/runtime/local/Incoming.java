package tern.runtime.local;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import tern.runtime.wire.Frames;
import tern.runtime.wire.Wire;
import tern.runtime.wire.WireException;

/// An inbound connection from another process. The stream consists of the magic `TERN`, the format
/// version, a [Packet.Hello], and then further packets.
final class Incoming {
  private static final int LONGEST_HELLO = 256;

  /// The size to which the buffer shrinks after a long packet.
  private static final int KEPT = 1 << 16;

  private final SocketChannel channel;
  private final long key;
  private final Sockets sockets;
  private ByteBuffer buffer = ByteBuffer.allocate(4096);
  private boolean versioned;
  private Packet.@Nullable Hello hello;
  private long received;

  Incoming(SocketChannel channel, long key, Sockets sockets) {
    this.channel = channel;
    this.key = key;
    this.sockets = sockets;
  }

  String peer() {
    return hello == null ? "port " + channel.socket().getPort() : hello.name();
  }

  /// Whether packets were lost between the peer's `earlier` connection, if any, and this one.
  boolean hasGap(@Nullable Incoming earlier) {
    var now = Objects.requireNonNull(hello);
    if (earlier != null && earlier.hello != null && earlier.hello.ownKey() == now.ownKey()) {
      return now.sent() > earlier.hello.sent() + earlier.received;
    }
    return now.sent() > 0;
  }

  /// Makes the peer close the connection. The packets that it has sent are still delivered.
  void hangUp() {
    try {
      channel.shutdownOutput();
    } catch (IOException _) {
      // The connection has ended already, which the next read reports.
    }
  }

  void close() {
    Sockets.close(channel);
    buffer = ByteBuffer.allocate(0);
  }

  /// Reads the available bytes and delivers each complete packet. Returns false at the end of the
  /// stream.
  ///
  /// @throws WireException if the data is invalid, in which case the caller must close the
  ///   connection
  boolean read(BiConsumer<String, Packet> receiver) {
    int count;
    try {
      count = Slices.read(channel, buffer);
    } catch (IOException _) {
      count = -1;
    }
    buffer.flip();
    if (!versioned && buffer.remaining() >= 2 * Integer.BYTES) {
      version();
    }
    for (var packet = next(); packet != null; packet = next()) {
      if (hello != null) {
        receiver.accept(hello.name(), packet);
        received++;
      } else if (packet instanceof Packet.Hello first
          && first.key() == key
          && ListenAddress.isName(first.name())) {
        hello = first;
        sockets.greeted(this);
      } else {
        throw new WireException("the handshake lacks this process's key");
      }
    }
    if (count < 0 && buffer.hasRemaining()) {
      throw new WireException("the connection closed in the middle of a message");
    }
    if (!buffer.hasRemaining() && buffer.capacity() > KEPT) {
      buffer = ByteBuffer.allocate(KEPT);
    } else if (buffer.position() > 0) {
      buffer.compact();
    } else if (buffer.limit() < buffer.capacity()) {
      buffer.position(buffer.limit()).limit(buffer.capacity());
    } else {
      long doubled = Math.min(2L * buffer.capacity(), Frames.HEAD + Frames.LONGEST);
      buffer = ByteBuffer.allocate((int) doubled).put(buffer);
    }
    return count >= 0;
  }

  private @Nullable Packet next() {
    return versioned
        ? Frames.next(
            Packet.class,
            buffer,
            hello == null ? LONGEST_HELLO : sockets.maxPacketBytes(hello.name()))
        : null;
  }

  private void version() {
    if (buffer.getInt() != RecordFile.MAGIC) {
      throw new WireException("the connection does not use Tern's wire format");
    }
    int version = buffer.getInt();
    if (version != Wire.VERSION) {
      throw new WireException(
          "the peer uses wire format version %s, not %s".formatted(version, Wire.VERSION));
    }
    versioned = true;
  }
}
