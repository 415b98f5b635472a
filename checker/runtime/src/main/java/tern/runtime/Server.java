package tern.runtime;

import java.util.function.Consumer;
import tern.kernel.Rank;
import tern.kernel.cluster.Model;

/// The single-threaded event loop that connects a [Node] to its [Host]. The loop also sends the
/// beacons, so the monitor marks a rank whose loop hangs as failed.
public final class Server {
  private final Host host;
  private final Node node;
  private final Consumer<Ready> observer;
  private long nextTick;

  /// Starts a rank, or recovers it from its journal.
  ///
  /// @param observer is called with each `Ready` before its output is carried out
  public Server(Model model, Rank rank, Host host, Consumer<Ready> observer) {
    this.host = host;
    this.observer = observer;
    try {
      node = new Node(model, rank, host.journal().read(), host.storage());
    } catch (OutOfMemoryError _) {
      throw outOfMemory(rank);
    }
    nextTick = host.clock().millis();
  }

  private static StopException outOfMemory(Rank rank) {
    return new StopException(
        Names.of(rank) + " is out of memory; restart it with a larger heap (-Xmx)");
  }

  /// Returns the node. Use it only on the loop's thread, between calls of [#turn].
  public Node node() {
    return node;
  }

  /// Runs the loop until the thread is interrupted.
  ///
  /// @throws StopException if the rank's process must exit
  public void run() {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        await();
        turn();
      }
    } catch (OutOfMemoryError _) {
      throw outOfMemory(node.mds().rank());
    }
  }

  /// Blocks until input arrives, a journal record becomes durable, or the next tick is due.
  public void await() {
    boolean busy = node.hasMore() || host.storage().isBehind();
    host.clock().await(busy ? 1 : nextTick - host.clock().millis());
  }

  /// Runs one iteration of the loop: passes all pending input to the node, and carries out its
  /// output.
  ///
  /// @throws StopException if the rank's process must exit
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
    ready.warnings().forEach(host.warnings());
    if (ready.end().isDefined()) {
      throw new StopException(node.exitCause(), ready.end().get());
    }
    // Write-back pauses during a migration if it can, because its syncs would prolong the freeze.
    if (host.storage().isBehind()
        || (ticks && node.mds().exports().isEmpty() && node.mds().imports().isEmpty())) {
      host.storage().writeBack(node::isWritable);
    }
  }
}
