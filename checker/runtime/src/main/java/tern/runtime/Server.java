package tern.runtime;

import java.util.function.Consumer;
import tern.kernel.Rank;
import tern.kernel.cluster.Model;

/// The loop that joins a [Node] to its [Host], on one thread. Beacons come from it, too, so a loop
/// that hangs is taken for dead.
public final class Server {
  private final Host host;
  private final Node node;
  private final Consumer<Ready> observer;
  private long nextTick;

  /// Starts a rank, or recovers it from its journal.
  ///
  /// @param observer sees each `Ready` before anybody else does
  public Server(Model model, Rank rank, Host host, Consumer<Ready> observer) {
    this.host = host;
    this.observer = observer;
    node = new Node(model, rank, host.journal().read(), host.storage());
    nextTick = host.clock().millis();
  }

  /// The node, for use between two turns.
  public Node node() {
    return node;
  }

  /// Serves until the thread is interrupted.
  ///
  /// @throws StopException if the rank must end
  public void run() {
    while (!Thread.currentThread().isInterrupted()) {
      await();
      turn();
    }
  }

  /// Waits until there is something to do.
  public void await() {
    host.clock().await(nextTick - host.clock().millis());
  }

  /// Does all that can be done without waiting.
  ///
  /// @throws StopException if the rank must end
  public void turn() {
    node.saved(host.journal().saved());
    for (var it = host.monitor().receive(); it != null; it = host.monitor().receive()) {
      node.published(it);
    }
    for (var it = host.transport().receive(); it != null; it = host.transport().receive()) {
      node.receive(it);
    }
    for (var it = host.requests().receive(); it != null; it = host.requests().receive()) {
      node.request(it);
    }
    boolean ticks = host.clock().millis() >= nextTick;
    if (ticks) {
      nextTick = host.clock().millis() + Clock.TICK;
      node.tick();
    }
    var ready = node.ready();
    observer.accept(ready);
    ready.parcels().forEach(host.transport()::send);
    ready.records().forEach(host.journal()::append);
    ready.reports().forEach(host.monitor()::report);
    ready.answers().forEach(it -> host.requests().answer(it.request(), it.answer()));
    if (ready.end().isDefined()) {
      throw new StopException(ready.end().get());
    }
    // Its syncs would prolong a freeze.
    if (ticks && node.mds().exports().isEmpty() && node.mds().imports().isEmpty()) {
      host.storage().writeBack(node::isWritable);
    }
  }
}
