package tern.examples.published;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Copy;

/// Raft with single-server changes of membership. Leaders of different terms can each begin a
/// change from the same membership, so that their majorities do not overlap, and a committed entry
/// is lost.
///
/// Modelled after Ongaro's report of this bug on the mailing list raft-dev, in the thread
/// t4xj6dJTP6E. It leaves out crashes, clients' commands and the repair of logs: an `Append`
/// carries the leader's whole log.
///
/// @param members the number of servers in the first membership
/// @param barrier whether a leader changes the membership only after it has committed an entry of
///   its own term, which is the fix
record Reconfig(int servers, int members, int elections, int changes, boolean barrier)
    implements ActorSystem<Reconfig.Message> {
  sealed interface Message {
    int term();
  }

  record RequestVote(int term, int lastTerm, int length) implements Message {}

  record Vote(int term) implements Message {}

  record Append(int term, List<Entry> log) implements Message {}

  record Appended(int term, int length) implements Message {}

  enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  /// An entry, which names the membership. A no-op repeats the previous one.
  record Entry(int term, Set<Address> config) {}

  record Committed(int term, List<Entry> log) {}

  record State(
      Role role,
      int term,
      Set<Address> votedFor,
      List<Entry> log,
      int commit,
      Set<Address> votes,
      Map<Address, Integer> match) {
    Entry last() {
      return log.getLast();
    }

    boolean quorum(Collection<Address> some) {
      return 2 * some.stream().filter(last().config::contains).count() > last().config.size();
    }

    State withLog(List<Entry> next) {
      return new State(role, term, votedFor, next, commit, votes, match);
    }
  }

  record Server(int members, boolean barrier) implements Actor<State, Message> {
    @Override
    public State start(Context<Message> me) {
      var first = new Entry(0, Set.copyOf(me.group("s").subList(0, members)));
      return new State(Role.FOLLOWER, 0, Set.of(), List.of(first), 1, Set.of(), Map.of());
    }

    @Override
    public void steps(State s, Steps<State, Message> steps) {
      var config = s.last().config;
      if (config.contains(steps.self())) {
        steps.add(
            "Campaign",
            me -> {
              me.spend("elections");
              me.broadcast(
                  Copy.without(config, me.self()),
                  new RequestVote(s.term + 1, s.last().term, s.log.size()));
              return new State(
                  Role.CANDIDATE,
                  s.term + 1,
                  Set.of(me.self()),
                  s.log,
                  s.commit,
                  Set.of(me.self()),
                  Map.of());
            });
      }
      if (s.role != Role.LEADER) {
        return;
      }
      if (s.last().term < s.term) {
        steps.add("NoOp", me -> append(s, config, me));
      }
      boolean settled = s.log.get(s.commit - 1).config.equals(config);
      if (settled && (!barrier || s.log.get(s.commit - 1).term == s.term)) {
        steps.add(
            "Change",
            me -> {
              me.spend("changes");
              var other = me.choose(me.peers());
              return append(
                  s,
                  config.contains(other) ? Copy.without(config, other) : Copy.with(config, other),
                  me);
            });
      }
    }

    State append(State s, Set<Address> config, Context<Message> me) {
      var next = s.withLog(Copy.with(s.log, new Entry(s.term, config)));
      me.broadcast(Copy.without(config, me.self()), new Append(s.term, next.log));
      return next;
    }

    @Override
    public State receive(State s, Address from, Message message, Context<Message> me) {
      if (message.term() < s.term) {
        return me.ignore();
      }
      if (message.term() > s.term) {
        s = new State(Role.FOLLOWER, message.term(), Set.of(), s.log, s.commit, Set.of(), Map.of());
      }
      return switch (message) {
        case RequestVote(int term, int lastTerm, int length) -> {
          boolean upToDate =
              lastTerm > s.last().term || (lastTerm == s.last().term && length >= s.log.size());
          if (!upToDate || !s.votedFor.isEmpty()) {
            yield s;
          }
          me.send(from, new Vote(term));
          yield new State(s.role, term, Set.of(from), s.log, s.commit, s.votes, s.match);
        }
        case Vote(int term) -> {
          if (s.role != Role.CANDIDATE) {
            yield me.ignore();
          }
          var votes = Copy.with(s.votes, from);
          yield s.quorum(votes)
              ? new State(Role.LEADER, term, s.votedFor, s.log, s.commit, Set.of(), Map.of())
              : new State(s.role, term, s.votedFor, s.log, s.commit, votes, s.match);
        }
        case Append(int term, List<Entry> log) -> {
          me.send(from, new Appended(term, log.size()));
          yield new State(
              Role.FOLLOWER,
              term,
              s.votedFor,
              startsWith(s.log, log) ? s.log : log,
              s.commit,
              Set.of(),
              Map.of());
        }
        case Appended(int term, int length) -> {
          if (s.role != Role.LEADER || length <= s.match.getOrDefault(from, 0)) {
            yield me.ignore();
          }
          var match = Copy.with(s.match, from, length);
          var holders = new HashSet<>(Set.of(me.self()));
          match.forEach((server, known) -> {
            if (known >= length) {
              holders.add(server);
            }
          });
          boolean commits = length > s.commit && s.quorum(holders);
          if (commits) {
            me.record(new Committed(term, List.copyOf(s.log.subList(0, length))));
          }
          yield new State(
              s.role, term, s.votedFor, s.log, commits ? length : s.commit, s.votes, match);
        }
      };
    }
  }

  static boolean startsWith(List<Entry> log, List<Entry> prefix) {
    return log.size() >= prefix.size() && log.subList(0, prefix.size()).equals(prefix);
  }

  @Override
  public void define(Actors<Message> system) {
    var all = system.addSymmetric("s", servers, new Server(members, barrier));
    system.unordered().budget("elections", elections).budget("changes", changes);
    var committed =
        system.history("committed", Set.<Committed>of()).onRecord(Committed.class, Copy::with);

    system.always(
        "LeaderComplete",
        w ->
            w.history(committed).stream()
                .allMatch(c ->
                    w.states(all).values().stream()
                        .allMatch(s ->
                            s.role != Role.LEADER || s.term < c.term || startsWith(s.log, c.log))));
    system.sometimes(
        "ChangeCommitted",
        w ->
            w.history(committed).stream()
                .anyMatch(c -> !c.log.getLast().config.equals(c.log.getFirst().config)));
  }
}
