package tern.examples.microraft;

import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import tern.examples.microraft.RaftGroup.Hazard;
import tern.harness.SimulatedNode;

/// Runs a real [RaftNode] on a simulated node. Its state machine is the list of applied operations.
final class Server implements RaftNodeExecutor, Transport, StateMachine {
  static final String READ = "read";

  final SimulatedNode node;
  final Disk disk = new Disk();
  final List<Object> applied = new ArrayList<>();
  RaftNode raft;

  /// Whether the server has stopped for good. It then runs no task, so it sends no message.
  boolean isStopped;

  Future<?> lastRead = CompletableFuture.completedFuture(null);

  private final RaftGroup group;
  private final Id id;

  record Id(int index) implements RaftEndpoint {
    @Override
    public Object getId() {
      return index;
    }
  }

  private record View(int term, boolean leads, long lastIndex, int applied) {}

  Server(RaftGroup group, SimulatedNode node, Id id) {
    this.group = group;
    this.node = node;
    this.id = id;
    start(RaftNode.newBuilder().setLocalEndpoint(id).setInitialGroupMembers(group.ids));
    group.network.listen(node, (_, message) -> receive(message));
    node.show(() -> new View(term(), leads(), disk.lastIndex(), applied.size()));
  }

  private void start(RaftNode.RaftNodeBuilder builder) {
    raft =
        builder
            .setGroupId("group")
            .setConfig(group.config)
            .setExecutor(this)
            .setTransport(this)
            .setStateMachine(this)
            .setStore(disk)
            .setClock(group.sim.clock())
            .setRandom(group.sim.random())
            .build();
    var _ = raft.start();
  }

  private void receive(RaftMessage message) {
    if (isStopped) {
      return;
    }
    if (message instanceof AppendEntriesRequest request && group.sim.isCalm()) {
      long previous = request.getPreviousLogIndex();
      group.excused |= group.avoids(Hazard.APPEND_AT_SNAPSHOT) && disk.isCompacted(previous);
    }
    boolean isResponse =
        message instanceof AppendEntriesSuccessResponse
            || message instanceof AppendEntriesFailureResponse
            || message instanceof InstallSnapshotResponse;
    if (!(isResponse && message.getTerm() < term() && group.avoids(Hazard.OLD_RESPONSE))) {
      raft.handle(message);
    }
  }

  void crash() {
    if (group.avoids(Hazard.LATE_FLUSH)) {
      disk.flush();
    }
    disk.crash();
    applied.clear();
    lastRead.cancel(false);
  }

  void restart() {
    start(RaftNode.newBuilder().setRestoredState(disk.restore()));
  }

  int term() {
    return raft.getTerm().getTerm();
  }

  boolean awaitsPreVotes() {
    return ((RaftNodeImpl) raft).state().preCandidateState() != null;
  }

  boolean leads() {
    return node.isUp() && !isStopped && id.equals(raft.getTerm().getLeaderEndpoint());
  }

  @Override
  public void execute(Runnable task) {
    node.execute(unlessStopped(task));
  }

  @Override
  public void submit(Runnable task) {
    if (group.avoids(Hazard.LATE_FLUSH)) {
      execute(task);
    } else {
      schedule(task, 0, TimeUnit.SECONDS);
    }
  }

  @Override
  public void schedule(Runnable task, long delay, TimeUnit unit) {
    var name = task.getClass().isHidden() ? "Retry" : task.getClass().getSimpleName();
    node.schedule(name, Duration.of(delay, unit.toChronoUnit()), unlessStopped(task));
  }

  private Runnable unlessStopped(Runnable task) {
    return () -> {
      if (!isStopped) {
        task.run();
      }
    };
  }

  @Override
  public void send(RaftEndpoint to, RaftMessage message) {
    group.network.send(node, group.servers.get(((Id) to).index).node, message);
  }

  @Override
  public boolean isReachable(RaftEndpoint endpoint) {
    return true;
  }

  /// Applies an operation, unless it is a read, and returns the number of applied operations.
  @Override
  public Object runOperation(long index, Object operation) {
    if (!operation.equals(READ)) {
      applied.add(operation);
    }
    return applied.size();
  }

  @Override
  public void takeSnapshot(long index, Consumer<Object> chunks) {
    chunks.accept(List.copyOf(applied));
  }

  @Override
  public void installSnapshot(long index, List<Object> chunks) {
    applied.clear();
    applied.addAll((List<?>) chunks.getFirst());
  }

  @Override
  public Object getNewTermOperation() {
    return "term " + term();
  }
}
