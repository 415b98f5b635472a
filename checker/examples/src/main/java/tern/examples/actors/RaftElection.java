package tern.examples.actors;

import java.util.Set;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Copy;

/// The leader election of Raft, without logs. A server whose timer expires starts a new term, and
/// asks the others for their votes. Each server votes once in a term, and a candidate with a
/// majority becomes the leader. The votes can be split so that nobody wins the term.
///
/// @param elections the number of times that a timer may expire
/// @param restarts the number of times that a server may crash and restart
/// @param forgetsVote the mistake of not writing the vote to disk
public record RaftElection(int servers, int elections, int restarts, boolean forgetsVote)
    implements ActorSystem<RaftElection.Message> {

  public RaftElection() {
    this(3, 3, 1, false);
  }

  public sealed interface Message {
    int term();
  }

  public record RequestVote(int term) implements Message {}

  public record Vote(int term) implements Message {}

  public record Heartbeat(int term) implements Message {}

  public enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  /// A server's state.
  ///
  /// @param votedFor the server that has this server's vote in this term, or the empty set
  /// @param votes the servers that have voted for this candidate
  public record State(int term, Set<Address> votedFor, Role role, Set<Address> votes) {}

  record Server(int majority, boolean forgetsVote) implements Actor<State, Message> {
    @Override
    public State start(Context<Message> me) {
      return follow(0, Set.of(), me);
    }

    @Override
    public State restart(State before, Context<Message> me) {
      return follow(before.term(), forgetsVote ? Set.of() : before.votedFor(), me);
    }

    @Override
    public State timeout(State now, String timer, Context<Message> me) {
      me.spend("elections");
      me.setTimer("election");
      me.broadcast(me.peers(), new RequestVote(now.term() + 1));
      var candidate = new State(now.term() + 1, Set.of(me.self()), Role.CANDIDATE, Set.of());
      return count(candidate, me.self(), me);
    }

    @Override
    public State receive(State before, Address from, Message message, Context<Message> me) {
      if (message.term() < before.term()) {
        return me.ignore();
      }
      var now = message.term() > before.term() ? follow(message.term(), Set.of(), me) : before;
      return switch (message) {
        case RequestVote(int term) when now.votedFor().isEmpty() -> {
          me.send(from, new Vote(term));
          yield follow(term, Set.of(from), me);
        }
        case Vote _ when now.role() == Role.CANDIDATE -> count(now, from, me);
        case Heartbeat(int term) -> follow(term, now.votedFor(), me);
        default -> now;
      };
    }

    private static State follow(int term, Set<Address> votedFor, Context<Message> me) {
      me.setTimer("election");
      return new State(term, votedFor, Role.FOLLOWER, Set.of());
    }

    private State count(State now, Address voter, Context<Message> me) {
      var votes = Copy.with(now.votes(), voter);
      if (votes.size() < majority) {
        return new State(now.term(), now.votedFor(), Role.CANDIDATE, votes);
      }
      me.cancelTimer("election");
      me.broadcast(me.peers(), new Heartbeat(now.term()));
      return new State(now.term(), now.votedFor(), Role.LEADER, Set.of());
    }
  }

  @Override
  public void define(Actors<Message> system) {
    var all = system.addSymmetric("server", servers, new Server(servers / 2 + 1, forgetsVote));
    system.ordered().budget("elections", elections).restarts(restarts);

    system.always(
        "OneLeaderPerTerm",
        w -> {
          var leaders =
              w.states(all).values().stream().filter(it -> it.role() == Role.LEADER).toList();
          return leaders.stream().map(State::term).distinct().count() == leaders.size();
        });
    system.sometimes("Elected", w -> w.countIf(all, it -> it.role() == Role.LEADER) > 0);
    if (elections >= servers && servers > 1) {
      system.sometimes(
          "SplitVote",
          w -> w.countIf(all, it -> it.role() == Role.CANDIDATE && it.term() == 1) == servers);
    }
  }
}
