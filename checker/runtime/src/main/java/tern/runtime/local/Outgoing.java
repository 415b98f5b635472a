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
  private static final long MIN_PAUSE_NANOS = 50_000_000;
  private static final long MAX_PAUSE_NANOS = 5_000_000_000L;

  final String to;

  private final Sockets sockets;
  private final boolean reliable;
  private final Queue<ByteBuffer> unsent = new ArrayDeque<>();
  private ByteBuffer greeting = ByteBuffer.allocate(0);
  private @Nullable ListenAddress address;
  private @Nullable SocketChannel channel;
  private boolean connected;
  private boolean hasWarned;
  private int receiverIncarnation;
  private long backlog;
  private long sentPackets;

  /// The time of the last attempt to connect, or of the last failure.
  private long lastChangeNanos = System.nanoTime();

  private long pauseNanos;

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
    if (receiverIncarnation != receiver || !isOpen()) {
      receiverIncarnation = receiver;
      connect();
    }
    if (!isOpen() && !reliable) {
      return false;
    }
    backlog += frame.limit();
    unsent.add(frame);
    if (address == null) {
      warnOnce("its address file is missing");
    }
    flush();
    return true;
  }

  /// Connects a reliable link again, once its pause is over. Even with nothing to send, the link
  /// must tell the receiver how many packets it has sent.
  void retry() {
    if (!isOpen() && (sentPackets > 0 || !unsent.isEmpty()) && !isPausing()) {
      connect();
    }
  }

  private boolean isPausing() {
    return System.nanoTime() - lastChangeNanos < pauseNanos;
  }

  private void connect() {
    var announced = sockets.address(to);
    if (announced != null && !announced.equals(address)) {
      if (address != null) {
        // A new process has the name. The packets for its predecessor may be lost.
        close();
        discard();
        sentPackets = 0;
      }
      address = announced;
      pauseNanos = 0;
      hasWarned = false;
    }
    if (address == null || isOpen() || isPausing()) {
      return;
    }
    var hello = Frames.of(Packet.class, sockets.hello(address, sentPackets));
    greeting = ByteBuffer.allocate(2 * Integer.BYTES + hello.limit());
    greeting.putInt(RecordFile.MAGIC).putInt(Wire.VERSION).put(hello).flip();
    lastChangeNanos = System.nanoTime();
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
      boolean hasGreeted = connected && Slices.write(out, greeting);
      while (hasGreeted && !unsent.isEmpty() && Slices.write(out, unsent.element())) {
        backlog -= unsent.remove().limit();
        sentPackets += reliable ? 1 : 0;
      }
      // The peer never writes, so a readable socket means that the connection has closed.
      int writing = hasGreeted && unsent.isEmpty() ? 0 : SelectionKey.OP_WRITE;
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
    sentPackets += reliable ? unsent.size() : 0;
    discard();
    fail(why);
  }

  /// Ends the connection because it has failed.
  void fail(String why) {
    boolean wasStable = connected && System.nanoTime() - lastChangeNanos > MAX_PAUSE_NANOS;
    // Only the first failure of a connection, or that of a stable one, is retried at once.
    if (connected && (wasStable || !hasWarned)) {
      hasWarned = false;
      pauseNanos = 0;
    } else {
      pauseNanos = Math.clamp(2 * pauseNanos, MIN_PAUSE_NANOS, MAX_PAUSE_NANOS);
    }
    lastChangeNanos = System.nanoTime();
    if (connected || reliable) {
      warnOnce(why);
    }
    close();
  }

  private void warnOnce(String why) {
    if (!hasWarned) {
      hasWarned = true;
      sockets.warnOfFailure(to, why);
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
