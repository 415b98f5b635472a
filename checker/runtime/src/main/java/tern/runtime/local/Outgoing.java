package tern.runtime.local;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import tern.runtime.wire.Frames;
import tern.runtime.wire.Wire;

/// The link to the process that has a given name. It connects without blocking, and connects again
/// after a failure, with pauses that grow to five seconds.
///
/// A *reliable* link, between two ranks or a rank and a client, keeps its unsent packets after a
/// failure. Each of its connections begins with the number of packets sent so far, from which the
/// receiver can tell whether any were lost. Other links discard their unsent packets.
final class Outgoing {
  private static final long SHORTEST_PAUSE = 50_000_000;
  private static final long LONGEST_PAUSE = 5_000_000_000L;

  final String to;

  private final Sockets sockets;
  private final boolean reliable;
  private final Queue<ByteBuffer> unsent = new ArrayDeque<>();
  private ByteBuffer greeting = ByteBuffer.allocate(0);
  private @Nullable ListenAddress address;
  private @Nullable SocketChannel channel;
  private boolean connected;
  private boolean reported;
  private int instance;
  private long backlog;
  private long sent;
  private long since = System.nanoTime();
  private long pause;

  Outgoing(Sockets sockets, String to, boolean reliable) {
    this.sockets = sockets;
    this.to = to;
    this.reliable = reliable;
  }

  boolean isOpen() {
    return channel != null;
  }

  /// Returns the number of bytes that wait to be sent.
  long backlog() {
    return backlog;
  }

  /// Queues a frame. Returns false if the frame is discarded because no process is listening.
  ///
  /// @param receiver the receiver's incarnation; when it changes, the address is looked up again
  boolean send(int receiver, ByteBuffer frame) {
    if (instance != receiver || !isOpen()) {
      instance = receiver;
      connect();
    }
    if (!isOpen() && !reliable) {
      return false;
    }
    backlog += frame.limit();
    unsent.add(frame);
    if (address == null) {
      report("its address file is missing");
    }
    flush();
    return true;
  }

  /// Connects a reliable link again, once its pause is over. Even with nothing to send, the link
  /// must tell the receiver how many packets it has sent.
  void retry() {
    if (!isOpen() && (sent > 0 || !unsent.isEmpty()) && System.nanoTime() - since >= pause) {
      connect();
    }
  }

  private void connect() {
    var now = sockets.address(to);
    if (now != null && !now.equals(address)) {
      if (address != null) {
        // A new process has the name. The packets for its predecessor may be lost.
        close();
        discard();
        sent = 0;
      }
      address = now;
      pause = 0;
      reported = false;
    }
    if (address == null || isOpen() || System.nanoTime() - since < pause) {
      return;
    }
    var hello = Frames.of(Packet.class, sockets.hello(address, sent));
    greeting = ByteBuffer.allocate(2 * Integer.BYTES + hello.limit());
    greeting.putInt(RecordFile.MAGIC).putInt(Wire.VERSION).put(hello).flip();
    since = System.nanoTime();
    try {
      channel = SocketChannel.open();
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
      channel.connect(new InetSocketAddress(address.host(), address.port()));
      flush();
    } catch (IOException e) {
      fail(reason(e));
    }
  }

  /// Completes the connection if it is pending, and writes as much as the socket takes.
  void flush() {
    var out = channel;
    if (out == null) {
      return;
    }
    try {
      connected = out.finishConnect();
      boolean more = connected && Slices.write(out, greeting);
      while (more && !unsent.isEmpty() && Slices.write(out, unsent.element())) {
        backlog -= unsent.remove().limit();
        sent += reliable ? 1 : 0;
      }
      // The peer never writes, so a readable socket means that the connection has closed.
      int writing = more && unsent.isEmpty() ? 0 : SelectionKey.OP_WRITE;
      sockets.register(
          out, connected ? SelectionKey.OP_READ | writing : SelectionKey.OP_CONNECT, this);
    } catch (IOException e) {
      fail(reason(e));
    }
  }

  private static String reason(IOException e) {
    return Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName());
  }

  /// Ends the connection, and discards the unsent packets even if the link is reliable.
  void abandon(String why) {
    sent += reliable ? unsent.size() : 0;
    discard();
    fail(why);
  }

  /// Ends the connection because it has failed.
  void fail(String why) {
    boolean lasted = connected && System.nanoTime() - since > LONGEST_PAUSE;
    if (connected && (lasted || !reported)) {
      reported = false;
      pause = 0;
    } else {
      pause = Math.clamp(2 * pause, SHORTEST_PAUSE, LONGEST_PAUSE);
    }
    since = System.nanoTime();
    if (connected || reliable) {
      report(why);
    }
    close();
  }

  private void report(String why) {
    if (!reported) {
      reported = true;
      sockets.report(to, why);
    }
  }

  private void close() {
    if (channel != null) {
      Sockets.close(channel);
      channel = null;
    }
    if (reliable) {
      unsent.forEach(ByteBuffer::rewind);
    } else {
      discard();
    }
    sockets.closed(this, connected);
    connected = false;
  }

  private void discard() {
    unsent.clear();
    backlog = 0;
  }
}
