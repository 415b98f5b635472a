package tern.runtime.local;

import io.vavr.collection.TreeSet;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tern.runtime.Answer;
import tern.runtime.Bulletin;
import tern.runtime.Clock;
import tern.runtime.MonitorLink;
import tern.runtime.Names;
import tern.runtime.Parcel;
import tern.runtime.Report;
import tern.runtime.Request;
import tern.runtime.Requests;
import tern.runtime.Transport;
import tern.runtime.wire.Frames;
import tern.runtime.wire.WireException;

/// The TCP endpoint of one process. It provides the process's transport, monitor link, request
/// source and clock. Input is read only during [#await]. Not thread-safe.
public final class Endpoint implements Clock, AutoCloseable {
  final Sockets sockets;
  final Consumer<String> warnings;
  final Queue<Report> reports = new ArrayDeque<>();

  private final String name;
  private final TreeSet<String> members;
  private final Queue<Parcel> parcels = new ArrayDeque<>();
  private final Queue<Bulletin> bulletins = new ArrayDeque<>();
  private final Queue<Request> requests = new ArrayDeque<>();

  Endpoint(Site site, String name) {
    this.name = name;
    warnings = site.warnings();
    members = Names.members(site.model().rules());
    sockets = new Sockets(site, name, Frames.LIMIT, (_, _) -> {});
  }

  @Override
  public long millis() {
    return System.nanoTime() / 1_000_000;
  }

  @Override
  public void await(long millis) {
    sockets.poll(millis, this::sort);
  }

  private void sort(String from, Packet packet) {
    switch (packet) {
      case Packet.Asked(var id, var operation) -> requests.add(new Request(from, id, operation));
      case Packet.Published(var bulletin) when from.equals(Names.MONITOR) ->
          bulletins.add(bulletin);
      case Packet.Posted(var parcel)
          when members.contains(from)
              && parcel.sender().equals(from)
              && parcel.receiver().equals(name) ->
          parcels.add(parcel);
      case Packet.Reported(var report)
          when members.contains(from)
              && report.member().equals(from)
              && name.equals(Names.MONITOR) ->
          reports.add(report);
      default -> throw new WireException("a process of that name may not send this message");
    }
  }

  /// Returns the transport to ranks and clients.
  public Transport transport() {
    return new Transport() {
      @Override
      public void send(Parcel parcel) {
        sockets.send(parcel.receiver(), parcel.instance(), new Packet.Posted(parcel));
      }

      @Override
      public @Nullable Parcel receive() {
        return parcels.poll();
      }
    };
  }

  /// Returns the link to the monitor.
  public MonitorLink monitor() {
    return new MonitorLink() {
      @Override
      public void report(Report report) {
        sockets.send(Names.MONITOR, Sockets.NO_INCARNATION, new Packet.Reported(report));
      }

      @Override
      public @Nullable Bulletin receive() {
        return bulletins.poll();
      }
    };
  }

  /// Returns the source of the requests that [Caller]s send.
  public Requests requests() {
    return new Requests() {
      @Override
      public @Nullable Request receive() {
        return requests.poll();
      }

      @Override
      public void answer(Request request, Answer answer) {
        sockets.send(
            request.from(), Sockets.NO_INCARNATION, new Packet.Answered(request.id(), answer));
      }
    };
  }

  @Override
  public void close() {
    sockets.close();
  }
}
