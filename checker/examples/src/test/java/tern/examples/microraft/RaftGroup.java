package tern.examples.microraft;

import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.model.message.RaftMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import tern.harness.Fault;
import tern.harness.Fuzz;
import tern.harness.SimulatedNetwork;
import tern.harness.SimulatedStep;
import tern.harness.Simulator;

/// Three servers of MicroRaft with their clients, on a faulty network, and Raft's guarantees.
/// Changes of membership are left out.
public final class RaftGroup {
  private static final int SIZE = 3;

  /// The number of uncommitted entries at which clients stop writing.
  private static final int WINDOW = 5;

  final Simulator sim;
  private final List<Hazard> hazards;
  final SimulatedNetwork<RaftMessage> network;
  final List<RaftEndpoint> ids =
      IntStream.range(0, SIZE).<RaftEndpoint>mapToObj(Server.Id::new).toList();
  final List<Server> servers = new ArrayList<>();
  final RaftConfig config =
      RaftConfig.newBuilder()
          .setLeaderHeartbeatPeriodSecs(1)
          .setLeaderHeartbeatTimeoutSecs(2)
          .setLeaderElectionTimeoutMillis(1_000)
          .setAppendEntriesRequestBatchSize(1)
          .setCommitCountToTakeSnapshot(8)
          .setMaxPendingLogEntryCount(100)
          .setRaftNodeReportPublishPeriodSecs(100_000)
          .build();

  /// Whether the calm phase has met a hazard that was to be avoided.
  boolean excused;

  private final NavigableMap<Integer, Server> leaders = new TreeMap<>();

  /// The longest list of operations that a server has applied.
  private final List<Object> committed = new ArrayList<>();

  private int writes;

  /// The longest log that a client has been told of.
  private int acknowledged;

  private boolean freshReads = true;

  /// The log index of the first acknowledged write of the calm phase.
  private int calmWrite = Integer.MAX_VALUE;

  /// Whether the client of the calm phase is waiting for its last write.
  private boolean waiting;

  private enum Request {
    Write,
    Read,
    TransferLeadership,
    WriteInCalm
  }

  /// The circumstances in which MicroRaft 0.7 is known to break a guarantee. [MicroRaftTest] has
  /// the steps for each.
  public enum Hazard {
    /// A server gets a read while another is waiting for its quorum.
    OVERLAPPING_READS,
    /// A crash loses log entries that have not been flushed, and a flush is a step of its own.
    LATE_FLUSH,
    /// A server gets a response to entries that it sent in an earlier term.
    OLD_RESPONSE,
    /// A follower is sent entries whose predecessor is in its snapshot. This cannot be avoided, so
    /// progress is not required if it happens in the calm phase.
    APPEND_AT_SNAPSHOT,
    /// A server stops and never returns, so the other two must make progress without it.
    STOP_FOR_GOOD
  }

  /// Returns a fuzzer that checks Raft's guarantees, and avoids the hazards that are not named.
  public static Fuzz<RaftGroup, SimulatedStep> fuzz(Hazard... hazards) {
    return Fuzz.simulate(sim -> new RaftGroup(sim, List.of(hazards)))
        .always("OneLeader", RaftGroup::oneLeader)
        .always("EqualLogs", RaftGroup::equalLogs)
        .always("WritesSurvive", RaftGroup::writesSurvive)
        .always("FreshReads", group -> group.freshReads)
        .afterCalm("Progress", RaftGroup::allHaveTheCalmWrite)
        .calmTime(Duration.ofMinutes(1));
  }

  private RaftGroup(Simulator sim, List<Hazard> hazards) {
    this.sim = sim;
    this.hazards = hazards;
    network = sim.<RaftMessage>orderedNetwork().kinds(Messages::kind).texts(Messages::text);
    var faults = sim.budget("network faults", 8);
    for (var fault : Fault.values()) {
      network.allow(fault, faults);
    }
    var crashes = sim.budget("crashes", 3);
    var transfers = sim.budget("transfers", 2);
    var stops = sim.budget("stops", avoids(Hazard.STOP_FOR_GOOD) ? 0 : 1);
    for (int i = 0; i < SIZE; i++) {
      var node = sim.node("s" + (i + 1));
      var server = new Server(this, node, new Server.Id(i));
      var next = ids.get((i + 1) % SIZE);
      servers.add(server);
      node.crashes(crashes, server::crash, server::restart);
      node.step("StopForGood", () -> server.isStopped = true).costs(stops).fault();
      node.step(Request.Write, () -> write(server))
          .when(() -> server.leads() && server.disk.lastIndex() - server.applied.size() < WINDOW);
      node.step(Request.Read, () -> read(server))
          .when(() ->
              server.leads() && (server.lastRead.isDone() || !avoids(Hazard.OVERLAPPING_READS)));
      node.step(Request.TransferLeadership, () -> transfer(server, next))
          .when(server::leads)
          .costs(transfers);
      node.step(Request.WriteInCalm, () -> writeAndWait(server))
          .when(() -> sim.isCalm() && !waiting && server.leads())
          .fair();
    }
  }

  boolean avoids(Hazard hazard) {
    return !hazards.contains(hazard);
  }

  private void write(Server server) {
    boolean inCalm = sim.isCalm();
    var _ =
        server
            .raft
            .<Integer>replicate("write " + ++writes)
            .thenAccept(reply -> {
              acknowledged = Math.max(acknowledged, reply.getResult());
              calmWrite = inCalm ? Math.min(calmWrite, reply.getResult()) : calmWrite;
            });
  }

  private void writeAndWait(Server server) {
    waiting = true;
    server.node.schedule("Client", Duration.ofSeconds(1), () -> waiting = false);
    write(server);
  }

  private void read(Server server) {
    int known = acknowledged;
    server.lastRead =
        server
            .raft
            .<Integer>query(
                Server.READ, QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty())
            .thenAccept(reply -> {
              freshReads &= reply.getResult() >= known;
              acknowledged = Math.max(acknowledged, reply.getResult());
            });
  }

  private static void transfer(Server server, RaftEndpoint successor) {
    var _ = server.raft.transferLeadership(successor);
  }

  /// Whether no term has had two leaders. Extends `leaders`.
  private boolean oneLeader() {
    return servers.stream()
        .filter(Server::leads)
        .allMatch(server -> leaders.computeIfAbsent(server.term(), _ -> server).equals(server));
  }

  /// Whether no two servers have applied different operations at the same index. Extends
  /// `committed`.
  private boolean equalLogs() {
    for (var server : servers) {
      for (int i = 0; i < server.applied.size(); i++) {
        if (i == committed.size()) {
          committed.add(server.applied.get(i));
        } else if (!committed.get(i).equals(server.applied.get(i))) {
          return false;
        }
      }
    }
    return true;
  }

  /// Whether every committed operation is on a majority of the disks, and on that of a server that
  /// leads in the highest term so far.
  private boolean writesSurvive() {
    var latest = leaders.isEmpty() ? null : leaders.lastEntry();
    for (int index = 1; index <= committed.size(); index++) {
      int copies = 0;
      for (var server : servers) {
        copies += server.disk.keeps(index, committed.get(index - 1)) ? 1 : 0;
        if (server.leads()
            && server.term() == latest.getKey()
            && !server.disk.has(index, committed.get(index - 1))) {
          return false;
        }
      }
      if (2 * copies <= SIZE) {
        return false;
      }
    }
    return true;
  }

  private boolean allHaveTheCalmWrite() {
    var running = servers.stream().filter(server -> !server.isStopped);
    return excused || running.allMatch(server -> server.applied.size() >= calmWrite);
  }
}
