package tern.runtime.local;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import tern.runtime.StopException;
import tern.runtime.wire.Frames;
import tern.runtime.wire.WireException;

/// The TCP connections of one process, one for each peer and direction. They are non-blocking and
/// served by [#poll], without a thread of their own.
final class Sockets implements AutoCloseable {
  private final Site site;
  private final String name;
  private final Selector selector;
  private final long key = new SecureRandom().nextLong();
  private final Map<String, Outgoing> links = new HashMap<>();
  private final Map<String, Integer> instances = new HashMap<>();
  private final Set<String> lost = new HashSet<>();

  Sockets(Site site, String name) {
    this.site = site;
    this.name = name;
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
      listener.bind(at);
      new Address(at.getAddress().getHostAddress(), listener.socket().getLocalPort(), key)
          .announce(site.home(), name);
    } catch (IOException e) {
      close();
      throw new StopException(
          "%s cannot listen on %s:%d".formatted(name, at.getHostString(), at.getPort()), e);
    }
  }

  /// Sends a packet to the process that currently has the name `to`. Returns false if there is
  /// none.
  ///
  /// @param instance the receiver's incarnation; when it changes, the address is looked up again
  boolean send(String to, int instance, Packet packet) {
    var link = links.get(to);
    try {
      if (!Objects.equals(instances.put(to, instance), instance)
          || link == null
          || !link.isOpen()) {
        link = connect(to, link);
      }
      if (link == null || !link.isOpen()) {
        return false;
      }
      link.send(Frames.of(Packet.class, packet));
      return true;
    } catch (IOException | WireException e) {
      throw new StopException(name + " cannot send to " + to, e);
    }
  }

  private @Nullable Outgoing connect(String to, @Nullable Outgoing old) throws IOException {
    var address = Address.read(site.home(), to);
    if (address == null || (old != null && old.leadsTo(address))) {
      return old;
    }
    if (old != null) {
      old.close();
    }
    var link = new Outgoing(name, address, selector, () -> lost.add(to));
    links.put(to, link);
    return link;
  }

  /// Waits up to `millis` milliseconds, and delivers the packets that have arrived. `receiver` can
  /// refuse a packet by throwing a [WireException], which closes that connection.
  ///
  /// @return the names of the peers whose outbound connection has broken
  List<String> poll(long millis, BiConsumer<String, Packet> receiver) {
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
    var broken = List.copyOf(lost);
    lost.clear();
    return broken;
  }

  private void serve(SelectionKey ready, BiConsumer<String, Packet> receiver) throws IOException {
    if (ready.attachment() instanceof Incoming in) {
      try {
        if (!in.read(receiver)) {
          close(ready.channel());
        }
      } catch (WireException e) {
        site.warnings()
            .accept("%s refuses a message from %s: %s".formatted(name, in.peer(), e.getMessage()));
        close(ready.channel());
      }
    } else if (ready.attachment() instanceof Outgoing out) {
      if (ready.isReadable()) {
        out.close();
      } else {
        out.flush();
      }
    } else {
      var channel = ((ServerSocketChannel) ready.channel()).accept();
      if (channel != null) {
        channel
            .configureBlocking(false)
            .register(selector, SelectionKey.OP_READ, new Incoming(channel, key));
      }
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
