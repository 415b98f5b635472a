package tern.examples.published;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Copy;

/// One Kafka partition with truncation by leader epoch, as KIP-101 introduced it. A new follower
/// asks the leader where the epoch of its own last record ends, truncates there, and then fetches.
/// If the leader has no record of that epoch, it answers with the end of an earlier one, and the
/// follower keeps records that the leader never had.
///
/// Modelled after KIP-279 and KAFKA-6361. It leaves out crashes and changes of the in-sync set, so
/// every election is clean. Requests name the current leader epoch, as in KIP-320.
///
/// @param fixed whether the answer names its epoch, and the follower truncates to that epoch's end
///   in both logs
record KafkaEpoch(int brokers, int elections, int records, boolean fixed)
    implements ActorSystem<KafkaEpoch.Message> {
  static final int UNDEFINED = -1;

  /// A record is known by its offset and the epoch in which it was produced; a log lists the
  /// epochs.
  record Acked(int offset, int epoch) {}

  sealed interface Message {
    int epoch();
  }

  record LeaderAndIsr(int epoch, Address leader) implements Message {}

  record EpochRequest(int epoch, int asked) implements Message {}

  record EpochResponse(int epoch, int found, int end) implements Message {}

  record Fetch(int epoch, int offset) implements Message {}

  record Fetched(int epoch, List<Integer> records, int watermark) implements Message {}

  record Controller() implements Actor<LeaderAndIsr, Message> {
    @Override
    public LeaderAndIsr start(Context<Message> me) {
      return new LeaderAndIsr(0, me.group("b").getFirst());
    }

    @Override
    public void steps(LeaderAndIsr s, Steps<LeaderAndIsr, Message> steps) {
      steps.add(
          "Elect",
          me -> {
            me.spend("elections");
            var others = me.group("b").stream().filter(b -> !b.equals(s.leader)).toList();
            var next = new LeaderAndIsr(s.epoch + 1, me.choose(others));
            me.broadcast(me.group("b"), next);
            return next;
          });
    }

    @Override
    public LeaderAndIsr receive(
        LeaderAndIsr s, Address from, Message message, Context<Message> me) {
      return me.ignore();
    }
  }

  /// A broker's state. `ends` has the followers' last fetch offsets, and `parked` those whose fetch
  /// waits for data.
  record State(
      int epoch,
      Address leader,
      List<Integer> log,
      int watermark,
      Map<Address, Integer> ends,
      Set<Address> parked) {
    State withLog(List<Integer> next, int mark) {
      return new State(epoch, leader, List.copyOf(next), Math.min(mark, next.size()), ends, parked);
    }

    /// Returns the offset of the first record of an epoch after `e`, or else the end of the log.
    int endOf(int e) {
      return (int) log.stream().filter(it -> it <= e).count();
    }

    int lastEpochUpTo(int e) {
      return endOf(e) == 0 ? UNDEFINED : log.get(endOf(e) - 1);
    }
  }

  record Broker(boolean fixed) implements Actor<State, Message> {
    @Override
    public State start(Context<Message> me) {
      Address leader = me.group("b").getFirst();
      if (!leader.equals(me.self())) {
        me.send(leader, new Fetch(0, 0));
      }
      return new State(0, leader, List.of(), 0, Map.of(), Set.of());
    }

    @Override
    public void steps(State s, Steps<State, Message> steps) {
      if (!s.leader.equals(steps.self())) {
        return;
      }
      steps.add(
          "Produce",
          me -> {
            me.spend("records");
            me.broadcast(s.parked, new Fetched(s.epoch, List.of(s.epoch), s.watermark));
            return new State(
                s.epoch, s.leader, Copy.with(s.log, s.epoch), s.watermark, s.ends, Set.of());
          });
    }

    @Override
    public State receive(State s, Address from, Message message, Context<Message> me) {
      if (message.epoch() < s.epoch) {
        return me.ignore();
      }
      if (message.epoch() > s.epoch && !(message instanceof LeaderAndIsr)) {
        return me.later(); // a retry
      }
      return switch (message) {
        case LeaderAndIsr(int epoch, Address leader) -> {
          var next = new State(epoch, leader, s.log, s.watermark, Map.of(), Set.of());
          yield leader.equals(me.self()) ? next : ask(next, me);
        }
        case EpochRequest(int epoch, int asked) -> {
          boolean known = !s.log.isEmpty() && asked <= s.log.getLast();
          me.send(
              from,
              new EpochResponse(
                  epoch, s.lastEpochUpTo(asked), known || fixed ? s.endOf(asked) : UNDEFINED));
          yield s;
        }
        case EpochResponse(int epoch, int found, int end) -> {
          int keep =
              end == UNDEFINED ? s.watermark : Math.min(end, fixed ? s.endOf(found) : s.log.size());
          var next = s.withLog(s.log.subList(0, keep), s.watermark);
          yield fixed && s.lastEpochUpTo(found) != found ? ask(next, me) : fetch(next, me);
        }
        case Fetch(int epoch, int offset) -> {
          var ends = Copy.with(s.ends, from, offset);
          int least =
              me.peers().stream().mapToInt(b -> ends.getOrDefault(b, 0)).min().orElseThrow();
          int mark = Math.max(s.watermark, least);
          for (int i = s.watermark; i < mark; i++) {
            me.record(new Acked(i, s.log.get(i)));
          }
          boolean waits = offset == s.log.size();
          if (!waits) {
            me.send(
                from, new Fetched(epoch, List.copyOf(s.log.subList(offset, s.log.size())), mark));
          }
          yield new State(
              epoch, s.leader, s.log, mark, ends, waits ? Copy.with(s.parked, from) : s.parked);
        }
        case Fetched(int epoch, List<Integer> records, int watermark) -> {
          var log = new ArrayList<>(s.log);
          log.addAll(records);
          yield fetch(s.withLog(log, watermark), me);
        }
      };
    }

    State ask(State s, Context<Message> me) {
      if (s.log.isEmpty()) {
        return fetch(s, me);
      }
      me.send(s.leader, new EpochRequest(s.epoch, s.log.getLast()));
      return s;
    }

    State fetch(State s, Context<Message> me) {
      me.send(s.leader, new Fetch(s.epoch, s.log.size()));
      return s;
    }
  }

  @Override
  public void define(Actors<Message> system) {
    system.add("controller", new Controller());
    var all = system.add("b", brokers, new Broker(fixed));
    system.ordered().budget("elections", elections).budget("records", records);
    var acked = system.history("acked", Set.<Acked>of()).onRecord(Acked.class, Copy::with);

    system.always(
        "AckedEverywhere",
        w ->
            w.history(acked).stream()
                .allMatch(a ->
                    w.states(all).values().stream()
                        .allMatch(s -> a.offset < s.log.size() && s.log.get(a.offset) == a.epoch)));
  }
}
