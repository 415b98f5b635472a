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

/// A connection to one process. Once broken it stays so: a second one would leave a gap.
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
      // The other side never writes: something to read is the end.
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
