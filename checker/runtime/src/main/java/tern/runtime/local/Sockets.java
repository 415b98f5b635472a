package tern.runtime.local;

import io.vavr.collection.TreeSet;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import tern.runtime.Names;
import tern.runtime.StopException;
import tern.runtime.wire.Frames;
import tern.runtime.wire.WireException;

/// The TCP connections of one process, one for each peer and direction. They are non-blocking and
/// served by [#poll], without a thread of their own. A peer that is not a process of the cluster is
/// a [Caller], and is forgotten when its connections close.
final class Sockets implements AutoCloseable {
  /// The number of connections that may wait to be accepted. The operating system may allow fewer.
  private static final int BACKLOG = 4096;

  /// The incarnation to name for a receiver that has none: the monitor, or a caller.
  static final int NO_INCARNATION = 0;

  /// An observer of outbound connections.
  interface Losses {
    /// Reports that the connection to `peer` has ended. Unless `connected`, nothing was sent on it.
    void lost(String peer, boolean connected);
  }

  private final Site site;
  private final String name;

  /// The names of the ranks and clients. The cluster consists of them and the monitor.
  private final TreeSet<String> members;

  private final long maxUnsentBytes;
  private final Losses losses;
  private final Selector selector;

  /// A random number that tells this process from others that have had the same name or port.
  private final long key = new SecureRandom().nextLong();

  private final Map<String, Outgoing> toCluster = new HashMap<>();
  private final Map<String, Outgoing> toCallers = new HashMap<>();
  private final Map<String, Incoming> inbound = new HashMap<>();

  /// @param maxUnsentBytes the number of bytes that may wait to be sent to one process of the
  ///   cluster, or to all callers together
  Sockets(Site site, String name, long maxUnsentBytes, Losses losses) {
    this.site = site;
    this.name = name;
    this.maxUnsentBytes = maxUnsentBytes;
    this.losses = losses;
    members = Names.members(site.model().rules());
    try {
      selector = Selector.open();
    } catch (IOException e) {
      throw new StopException(name + " cannot open a socket", e);
    }
  }

  /// Starts listening, and publishes the address under this process's name, replacing any earlier
  /// one.
  void listen() {
    var at = site.listen();
    try {
      var listener = ServerSocketChannel.open();
      listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
      listener.bind(at, BACKLOG);
      new ListenAddress(at.getAddress().getHostAddress(), listener.socket().getLocalPort(), key)
          .announce(site.home(), name);
    } catch (IOException e) {
      close();
      throw new StopException(
          "%s cannot listen on %s:%s".formatted(name, at.getHostString(), at.getPort()), e);
    }
  }

  private boolean isInCluster(String process) {
    return members.contains(process) || process.equals(Names.MONITOR);
  }

  /// Returns the size of the longest packet that a process may send.
  int maxPacketBytes(String sender) {
    return isInCluster(sender) ? Frames.LONGEST : Frames.LIMIT;
  }

  /// Sends a packet to the process that currently has the name `to`. Returns false if the packet is
  /// discarded because there is none.
  ///
  /// @param instance the receiver's incarnation; when it changes, the address is looked up again
  boolean send(String to, int instance, Packet packet) {
    ByteBuffer frame;
    try {
      frame = Frames.of(Packet.class, packet, maxPacketBytes(name));
    } catch (WireException e) {
      throw new StopException(name + " cannot send to " + to, e);
    }
    if (isInCluster(name) && !isInCluster(to)) {
      return sendToCaller(to, frame);
    }
    boolean reliable = members.contains(name) && members.contains(to);
    var link = toCluster.computeIfAbsent(to, _ -> new Outgoing(this, to, reliable));
    if (isCongested(to)) {
      link.abandon(String.format(Locale.ROOT, "it has left %,d bytes unread", link.backlog()));
    }
    return link.send(instance, frame);
  }

  /// Whether the connection to a process of the cluster is open or being opened.
  boolean isOpen(String to) {
    var link = toCluster.get(to);
    return link != null && link.isOpen();
  }

  /// Whether so much waits to be sent to a process that a further packet would end the connection.
  boolean isCongested(String to) {
    var link = toCluster.get(to);
    return link != null && link.backlog() > maxUnsentBytes;
  }

  /// Sends a frame to a caller. While too many answers are unread, disconnects the caller that has
  /// the most.
  private boolean sendToCaller(String to, ByteBuffer frame) {
    var link = toCallers.getOrDefault(to, new Outgoing(this, to, /* reliable= */ false));
    boolean queued = link.send(NO_INCARNATION, frame);
    if (link.isOpen()) {
      toCallers.put(to, link);
    } else {
      closed(link, /* connected= */ false);
    }
    long limit = Math.min(maxUnsentBytes, Runtime.getRuntime().maxMemory() / 8);
    while (link.backlog() > 0
        && toCallers.values().stream().mapToLong(Outgoing::backlog).sum() > limit) {
      var slowest =
          Collections.max(toCallers.values(), Comparator.comparingLong(Outgoing::backlog));
      var why = String.format(Locale.ROOT, "it has left %,d bytes unread", slowest.backlog());
      site.warnings().accept("%s disconnects %s: %s".formatted(name, slowest.to, why));
      slowest.abandon(why);
    }
    return queued;
  }

  /// Returns the number of peers for which this process holds any state.
  int peers() {
    return TreeSet.ofAll(toCluster.keySet())
        .addAll(toCallers.keySet())
        .addAll(inbound.keySet())
        .size();
  }

  @Nullable ListenAddress address(String of) {
    return ListenAddress.read(site.home(), of);
  }

  Packet hello(ListenAddress to, long sent) {
    return new Packet.Hello(name, to.key(), key, sent);
  }

  void register(SocketChannel channel, int operations, Outgoing link) throws IOException {
    channel.register(selector, operations, link);
  }

  /// Prints a warning that the link between two processes of the cluster has failed.
  void warnOfFailure(String to, String why) {
    if (isInCluster(name) && isInCluster(to)) {
      site.warnings().accept("%s has no connection to %s: %s".formatted(name, to, why));
    }
  }

  /// Handles the end of an outbound connection. If it led to a caller, hangs up the caller's own
  /// connection too, so that the caller does not wait for answers that were lost.
  void closed(Outgoing link, boolean connected) {
    losses.lost(link.to, connected);
    if (!toCluster.containsKey(link.to)) {
      toCallers.remove(link.to);
      hangUp(link.to);
    }
  }

  /// Makes a peer close its connection to this process.
  void hangUp(String peer) {
    Optional.ofNullable(inbound.get(peer)).ifPresent(Incoming::hangUp);
  }

  /// Waits up to `millis` milliseconds, and delivers the packets that have arrived. `receiver` can
  /// refuse a packet by throwing a [WireException], which closes that connection.
  ///
  /// @throws StopException if messages from a live rank or client have been lost
  void poll(long millis, BiConsumer<String, Packet> receiver) {
    toCluster.values().forEach(Outgoing::retry);
    try {
      if (millis > 0) {
        selector.select(millis);
      } else {
        selector.selectNow();
      }
      for (var ready : selector.selectedKeys()) {
        if (ready.isValid()) {
          serve(ready, receiver);
        }
      }
      selector.selectedKeys().clear();
    } catch (IOException e) {
      throw new StopException(name + " cannot accept a connection", e);
    }
  }

  private void serve(SelectionKey ready, BiConsumer<String, Packet> receiver) throws IOException {
    if (ready.attachment() instanceof Incoming in) {
      if (!read(in, receiver)) {
        closeInbound(in);
      }
    } else if (ready.attachment() instanceof Outgoing out) {
      if (ready.isReadable()) {
        out.fail("the other end has closed it");
      } else {
        out.flush();
      }
    } else {
      var listener = (ServerSocketChannel) ready.channel();
      for (var it = listener.accept(); it != null; it = listener.accept()) {
        it.configureBlocking(false)
            .register(selector, SelectionKey.OP_READ, new Incoming(it, key, this));
      }
    }
  }

  /// Closes an inbound connection. That of a rank or client is remembered, so that [#greeted] can
  /// compare the next one with it.
  private void closeInbound(Incoming in) {
    in.close();
    if (members.contains(in.peer())) {
      return;
    }
    boolean wasLatest = inbound.remove(in.peer(), in);
    if (wasLatest && !isInCluster(in.peer())) {
      // A caller that is killed cannot delete its own address file.
      ListenAddress.deleteIfDead(site.home(), in.peer());
    }
  }

  /// Delivers the packets of a connection, and returns whether the connection should stay open.
  private boolean read(Incoming in, BiConsumer<String, Packet> receiver) {
    try {
      return in.read(receiver);
    } catch (WireException e) {
      site.warnings()
          .accept("%s refuses a message from %s: %s".formatted(name, in.peer(), e.getMessage()));
      return false;
    }
  }

  /// Registers a connection whose peer has identified itself, and stops this process if it has
  /// missed messages. The protocol cannot recover from lost messages between live processes, but it
  /// does recover from the failure of a process.
  void greeted(Incoming in) {
    var previous = inbound.put(in.peer(), in);
    if (in.hasGap(previous)) {
      throw new StopException(
          "%s has missed messages from %s, because their connection broke; restart %1$s to recover"
              .formatted(name, in.peer()));
    }
  }

  /// Makes a blocked [#poll] return. May be called from any thread.
  void wake() {
    selector.wakeup();
  }

  static void close(Closeable channel) {
    try {
      channel.close();
    } catch (IOException _) {
      // The channel is being discarded, so the error does not matter.
    }
  }

  @Override
  public void close() {
    if (selector.isOpen()) {
      selector.keys().forEach(it -> close(it.channel()));
      close(selector);
    }
  }
}
