package tern.runtime.local;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Queue;
import tern.runtime.wire.Frames;
import tern.runtime.wire.Wire;

/// An outbound connection to one process. It is never reopened after a failure, because lost
/// messages would leave a gap in the stream.
final class Outgoing {
  private static final int CONNECT_MILLIS = 2000;

  private final Address address;
  private final Queue<ByteBuffer> unsent = new ArrayDeque<>();
  private final SocketChannel channel;
  private final Selector selector;
  private final Runnable lost;
  private long backlog;

  Outgoing(String sender, Address address, Selector selector, Runnable lost) throws IOException {
    this.address = address;
    this.selector = selector;
    this.lost = lost;
    channel = SocketChannel.open();
    unsent.add(ByteBuffer.allocate(8).putInt(RecordFile.MAGIC).putInt(Wire.VERSION).flip());
    unsent.add(Frames.of(Packet.class, new Packet.Hello(sender, address.key())));
    try {
      channel
          .socket()
          .connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
    } catch (IOException _) {
      channel.close();
    }
  }

  boolean leadsTo(Address other) {
    return address.equals(other);
  }

  boolean isOpen() {
    return channel.isOpen();
  }

  void send(ByteBuffer frame) {
    if (backlog > Frames.LIMIT) {
      close();
    } else {
      backlog += frame.remaining();
      unsent.add(frame);
      flush();
    }
  }

  void flush() {
    try {
      while (!unsent.isEmpty()) {
        backlog -= channel.write(unsent.element());
        if (unsent.element().hasRemaining()) {
          break;
        }
        unsent.remove();
      }
      // The peer never writes, so a readable socket means that the connection has closed.
      channel.register(
          selector, SelectionKey.OP_READ | (unsent.isEmpty() ? 0 : SelectionKey.OP_WRITE), this);
    } catch (IOException _) {
      close();
    }
  }

  void close() {
    if (isOpen()) {
      unsent.clear();
      Sockets.close(channel);
      lost.run();
    }
  }
}
