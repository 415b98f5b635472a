package tern.runtime.local;

import io.vavr.collection.Vector;
import java.util.List;
import java.util.function.Consumer;
import tern.runtime.Answer;
import tern.runtime.Bulletin;
import tern.runtime.Clock;
import tern.runtime.Lineage;
import tern.runtime.MonitorNode;
import tern.runtime.Names;
import tern.runtime.Report;
import tern.runtime.Request;
import tern.runtime.Requests;
import tern.runtime.StopException;

/// The event loop of a [MonitorNode], which stores the monitor's bulletins in a locked file.
public final class MonitorServer implements AutoCloseable {
  private final RecordFile<Bulletin> file;
  private final Endpoint endpoint;
  private final Consumer<Bulletin> observer;
  private final MonitorNode node;
  private Vector<Bulletin> saved = Vector.empty();
  private long nextTick;

  MonitorServer(Site site, Consumer<Bulletin> observer) {
    this.observer = observer;
    file = new RecordFile<>(site.journal(Names.MONITOR), Bulletin.class, site.disk());
    endpoint = new Endpoint(site, Names.MONITOR);
    try {
      saved = file.read().map(MonitorServer::upgraded);
      if (!saved.isEmpty()) {
        trim();
        observer.accept(saved.last());
      }
      endpoint.sockets.listen();
    } catch (StopException e) {
      close();
      throw e;
    }
    node = new MonitorNode(site.model().rules(), saved, new Local());
    nextTick = endpoint.millis();
  }

  /// Completes a bulletin that was written without lineages. The journals of its ranks had none
  /// either, so a rank that reports a newly created journal has lost its old one.
  private static Bulletin upgraded(Bulletin stored) {
    return stored.journals().isEmpty()
        ? stored.withJournals(stored.lives().mapValues(_ -> Lineage.NONE))
        : stored;
  }

  private void trim() {
    saved = saved.takeRight(MonitorNode.KEPT);
    file.replace(saved.asJava());
  }

  /// Returns the monitor. Use it only on the loop's thread, between calls of [#turn].
  public MonitorNode node() {
    return node;
  }

  /// Returns the source of administrators' requests. Code that drives the loop with [#turn] instead
  /// of [#run] must itself pass each request to [MonitorNode#request].
  public Requests requests() {
    return endpoint.requests();
  }

  /// Runs the monitor until the thread is interrupted.
  public void run() {
    var requests = requests();
    while (!Thread.currentThread().isInterrupted()) {
      turn();
      for (var it = requests.receive(); it != null; it = requests.receive()) {
        node.request(it);
      }
    }
  }

  /// Runs one iteration of the loop: waits for reports or the next tick, and handles them.
  public void turn() {
    endpoint.await(nextTick - endpoint.millis());
    while (!endpoint.reports.isEmpty()) {
      node.report(endpoint.reports.remove());
    }
    if (endpoint.millis() >= nextTick) {
      nextTick = endpoint.millis() + Clock.TICK;
      node.tick();
    }
  }

  @Override
  public void close() {
    endpoint.close();
    file.close();
  }

  private final class Local implements MonitorNode.World {
    @Override
    public void save(Bulletin bulletin) {
      saved = saved.append(bulletin);
      if (saved.size() == 1 || saved.size() > 2 * MonitorNode.KEPT) {
        trim();
      } else {
        file.append(List.of(bulletin));
      }
      observer.accept(bulletin);
    }

    @Override
    public void send(Report.Beacon to, Bulletin bulletin) {
      endpoint.sockets.send(to.member(), to.life(), new Packet.Published(bulletin));
    }

    @Override
    public void answer(Request request, Answer answer) {
      requests().answer(request, answer);
    }
  }
}
