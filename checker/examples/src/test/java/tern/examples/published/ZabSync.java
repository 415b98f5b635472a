package tern.examples.published;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Copy;

/// ZooKeeper's Zab: discovery, synchronisation and broadcast. Both epochs and the log are on disk.
/// On `NewLeader`, a follower writes its current epoch first and the history second. After a crash
/// between the two, it looks up to date, leads, and truncates committed transactions.
///
/// Modelled after ZOOKEEPER-4643. It leaves out `FollowerInfo`, commit messages and fast leader
/// election: any server may stand, and gives up if a follower is more recent.
///
/// @param fixed whether a follower writes the history first
record ZabSync(int servers, int elections, int requests, int restarts, boolean fixed)
    implements ActorSystem<ZabSync.Message> {
  record Zxid(int epoch, int position) {}

  record Committed(Zxid zxid, int epoch) {}

  sealed interface Message {
    int epoch();
  }

  record NewEpoch(int epoch) implements Message {}

  record AckEpoch(int epoch, int currentEpoch, Zxid last) implements Message {}

  record NewLeader(int epoch, List<Zxid> history) implements Message {}

  record Proposal(int epoch, Zxid zxid) implements Message {}

  /// The answer to `NewLeader` or a `Proposal`, with the number of transactions on disk.
  record Ack(int epoch, int length) implements Message {}

  enum Phase {
    LOOKING,
    JOINING,
    WRITING,
    FOLLOWING,
    DISCOVERING,
    SYNCING,
    LEADING
  }

  /// A server's state. `pending` is the history that a follower is writing. `acks` has a leader's
  /// followers.
  record State(
      Phase phase,
      int acceptedEpoch,
      int currentEpoch,
      List<Zxid> log,
      Address leader,
      List<Zxid> pending,
      Map<Address, Integer> acks) {
    State in(Phase next, Map<Address, Integer> nextAcks) {
      return new State(next, acceptedEpoch, currentEpoch, log, leader, List.of(), nextAcks);
    }

    State onDisk(int epoch, List<Zxid> history) {
      return new State(phase, acceptedEpoch, epoch, history, leader, pending, acks);
    }

    State joining(Phase next, int epoch, Address nextLeader, List<Zxid> history) {
      return new State(next, epoch, currentEpoch, log, nextLeader, history, Map.of());
    }

    Zxid last() {
      return log.isEmpty() ? new Zxid(0, 0) : log.getLast();
    }
  }

  static final int UNSYNCED = -1;
  static final Comparator<AckEpoch> RECENCY =
      Comparator.comparingInt(AckEpoch::currentEpoch)
          .thenComparingInt(it -> it.last.epoch)
          .thenComparingInt(it -> it.last.position);

  record Server(int quorum, boolean fixed) implements Actor<State, Message> {
    @Override
    public State start(Context<Message> me) {
      return new State(Phase.LOOKING, 0, 0, List.of(), me.self(), List.of(), Map.of());
    }

    @Override
    public State restart(State before, Context<Message> me) {
      return before.joining(Phase.LOOKING, before.acceptedEpoch, me.self(), List.of());
    }

    @Override
    public void steps(State s, Steps<State, Message> steps) {
      if (s.phase == Phase.WRITING) {
        steps.add(
            "SecondWrite",
            me -> {
              me.send(s.leader, new Ack(s.acceptedEpoch, s.pending.size()));
              return s.onDisk(s.acceptedEpoch, s.pending).in(Phase.FOLLOWING, Map.of());
            });
        return;
      }
      steps.add(
          "Stand",
          me -> {
            me.spend("elections");
            me.broadcast(me.peers(), new NewEpoch(s.acceptedEpoch + 1));
            return s.joining(Phase.DISCOVERING, s.acceptedEpoch + 1, me.self(), List.of());
          });
      if (s.phase == Phase.LEADING) {
        steps.add(
            "Request",
            me -> {
              me.spend("requests");
              var zxid = new Zxid(s.currentEpoch, s.log.size() + 1);
              me.broadcast(s.acks.keySet(), new Proposal(s.currentEpoch, zxid));
              return s.onDisk(s.currentEpoch, Copy.with(s.log, zxid));
            });
      }
    }

    @Override
    public State receive(State s, Address from, Message message, Context<Message> me) {
      if (s.phase == Phase.WRITING) {
        return me.later(); // the thread is busy
      }
      if (message instanceof NewEpoch(int epoch) && epoch > s.acceptedEpoch) {
        me.send(from, new AckEpoch(epoch, s.currentEpoch, s.last()));
        return s.joining(Phase.JOINING, epoch, from, List.of());
      }
      if (message.epoch() != s.acceptedEpoch || s.phase == Phase.LOOKING) {
        return me.ignore();
      }
      return switch (message) {
        case AckEpoch m -> {
          var acks = Copy.with(s.acks, from, UNSYNCED);
          if (s.phase != Phase.DISCOVERING) { // a late follower
            me.send(from, new NewLeader(m.epoch, s.log));
            yield s.in(s.phase, acks);
          }
          if (RECENCY.compare(m, new AckEpoch(m.epoch, s.currentEpoch, s.last())) > 0) {
            yield s.in(Phase.LOOKING, Map.of());
          }
          if (acks.size() + 1 < quorum) {
            yield s.in(s.phase, acks);
          }
          me.broadcast(acks.keySet(), new NewLeader(m.epoch, s.log));
          yield s.onDisk(m.epoch, s.log).in(Phase.SYNCING, acks);
        }
        case NewLeader(int epoch, List<Zxid> history)
            when s.phase == Phase.JOINING && from.equals(s.leader) -> {
          var written = fixed ? s.onDisk(s.currentEpoch, history) : s.onDisk(epoch, s.log);
          yield written.joining(Phase.WRITING, epoch, from, history);
        }
        case Proposal(int epoch, Zxid zxid) when s.phase == Phase.FOLLOWING -> {
          me.send(from, new Ack(epoch, zxid.position));
          yield s.onDisk(epoch, Copy.with(s.log, zxid));
        }
        case Ack(int epoch, int length) -> {
          var acks = Copy.with(s.acks, from, length);
          if (acks.values().stream().filter(it -> it >= length).count() + 1 < quorum) {
            yield s.in(s.phase, acks);
          }
          for (Zxid zxid : s.log.subList(0, length)) {
            me.record(new Committed(zxid, epoch));
          }
          yield s.in(Phase.LEADING, acks);
        }
        default -> me.ignore();
      };
    }
  }

  @Override
  public void define(Actors<Message> system) {
    var all = system.add("s", servers, new Server(servers / 2 + 1, fixed));
    system.ordered().restarts(restarts).budget("elections", elections).budget("requests", requests);
    var committed =
        system.history("committed", Set.<Committed>of()).onRecord(Committed.class, Copy::with);

    system.always(
        "LeaderHasCommitted",
        w ->
            w.history(committed).stream()
                .allMatch(c ->
                    w.states(all).values().stream()
                        .allMatch(s ->
                            s.phase != Phase.LEADING
                                || s.currentEpoch <= c.epoch
                                || s.log.contains(c.zxid))));
  }
}
