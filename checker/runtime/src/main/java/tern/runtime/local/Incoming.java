package tern.runtime.local;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import tern.runtime.wire.Frames;
import tern.runtime.wire.Wire;
import tern.runtime.wire.WireException;

/// An inbound connection from another process. The stream consists of the magic `TERN`, the format
/// version, a [Packet.Hello], and then further packets.
final class Incoming {
  private static final int LONGEST_HELLO = 256;

  private final SocketChannel channel;
  private final long key;
  private ByteBuffer buffer = ByteBuffer.allocate(4096);
  private boolean versioned;
  private @Nullable String peer;

  Incoming(SocketChannel channel, long key) {
    this.channel = channel;
    this.key = key;
  }

  String peer() {
    return peer == null ? "port " + channel.socket().getPort() : peer;
  }

  /// Reads the available bytes and delivers each complete packet. Returns false at the end of the
  /// stream.
  ///
  /// @throws WireException if the data is invalid, in which case the caller must close the
  ///   connection
  boolean read(BiConsumer<String, Packet> receiver) {
    int count;
    try {
      count = channel.read(buffer);
    } catch (IOException _) {
      count = -1;
    }
    buffer.flip();
    if (!versioned && buffer.remaining() >= 2 * Integer.BYTES) {
      version();
    }
    for (var packet = next(); packet != null; packet = next()) {
      if (peer != null) {
        receiver.accept(peer, packet);
      } else if (packet instanceof Packet.Hello hello
          && hello.key() == key
          && Address.isName(hello.name())) {
        peer = hello.name();
      } else {
        throw new WireException("the handshake lacks this process's key");
      }
    }
    if (count < 0 && buffer.hasRemaining()) {
      throw new WireException("the connection closed in the middle of a message");
    }
    if (buffer.position() > 0) {
      buffer.compact();
    } else if (buffer.limit() < buffer.capacity()) {
      buffer.position(buffer.limit()).limit(buffer.capacity());
    } else {
      buffer = ByteBuffer.allocate(2 * buffer.capacity()).put(buffer);
    }
    return count >= 0;
  }

  private @Nullable Packet next() {
    return versioned
        ? Frames.next(Packet.class, buffer, peer == null ? LONGEST_HELLO : Frames.LIMIT)
        : null;
  }

  private void version() {
    if (buffer.getInt() != RecordFile.MAGIC) {
      throw new WireException("the connection does not use Tern's wire format");
    }
    int version = buffer.getInt();
    if (version != Wire.VERSION) {
      throw new WireException(
          "the peer uses wire format version %d, not %d".formatted(version, Wire.VERSION));
    }
    versioned = true;
  }
}
