package tern.examples.actors;

import java.util.List;
import java.util.Set;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Copy;

/// Raft's log replication, reduced to the needs of Figure 8 of the Raft paper: an entry of an
/// earlier term can be overwritten although a majority has it. The figure takes four elections.
///
/// There are three servers, so a server and any other are a majority. An entry is only its term. A
/// leader sends its whole log, over a channel that keeps the order. Only leaders record commits.
///
/// @param elections the number of times that a server may time out
/// @param entries the number of entries that leaders may append
/// @param sends the number of times that a leader may send its log to a follower
/// @param commitsOldTerms the mistake of committing any entry that a majority has
public record RaftLog(int elections, int entries, int sends, boolean commitsOldTerms)
    implements ActorSystem<RaftLog.Message> {

  private static final int SERVERS = 3;
  private static final int MAJORITY = 2;

  public RaftLog() {
    this(2, 2, 2, false);
  }

  public sealed interface Message {
    int term();
  }

  public record RequestVote(int term, int lastTerm, int length) implements Message {}

  public record Vote(int term) implements Message {}

  public record Append(int term, List<Integer> log) implements Message {}

  public record Appended(int term, int length) implements Message {}

  public enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  /// A server's state.
  ///
  /// @param votedFor the server that has this server's vote in this term, or the empty set
  /// @param committed the entries that this server has committed as a leader
  public record State(
      Role role, int term, Set<Address> votedFor, List<Integer> log, List<Integer> committed) {
    State as(Role role, int term, Set<Address> votedFor) {
      return new State(role, term, votedFor, log, committed);
    }

    State with(List<Integer> log, List<Integer> committed) {
      return new State(role, term, votedFor, log, committed);
    }

    int lastTerm() {
      return log.isEmpty() ? 0 : log.getLast();
    }

    /// The election restriction: whether a candidate's log is at least as up to date as this one.
    boolean accepts(RequestVote request) {
      return request.lastTerm() > lastTerm()
          || (request.lastTerm() == lastTerm() && request.length() >= log.size());
    }

    boolean has(List<Integer> prefix) {
      return log.size() >= prefix.size() && log.subList(0, prefix.size()).equals(prefix);
    }
  }

  record Server(boolean commitsOldTerms) implements Actor<State, Message> {
    @Override
    public State start(Context<Message> me) {
      return new State(Role.FOLLOWER, 0, Set.of(), List.of(), List.of());
    }

    @Override
    public void steps(State now, Steps<State, Message> steps) {
      if (now.role() != Role.LEADER) {
        steps.add("Time out", me -> campaign(now, me));
        return;
      }
      steps.add("Add an entry", me -> add(now, me));
      if (!now.log().isEmpty()) {
        steps.peers().forEach(to -> steps.add("Send log to " + to, me -> send(now, to, me)));
      }
    }

    private static State campaign(State now, Context<Message> me) {
      me.spend("elections");
      me.broadcast(me.peers(), new RequestVote(now.term() + 1, now.lastTerm(), now.log().size()));
      return now.as(Role.CANDIDATE, now.term() + 1, Set.of(me.self()));
    }

    private static State add(State now, Context<Message> me) {
      me.spend("entries");
      return now.with(Copy.with(now.log(), now.term()), now.committed());
    }

    private static State send(State now, Address to, Context<Message> me) {
      me.spend("sends");
      me.send(to, new Append(now.term(), now.log()));
      return now;
    }

    @Override
    public State receive(State before, Address from, Message message, Context<Message> me) {
      int term = message.term();
      if (term < before.term()) {
        return me.ignore();
      }
      var now = term > before.term() ? before.as(Role.FOLLOWER, term, Set.of()) : before;
      return switch (message) {
        case RequestVote request when now.votedFor().isEmpty() && now.accepts(request) -> {
          me.send(from, new Vote(term));
          yield now.as(Role.FOLLOWER, term, Set.of(from));
        }
        case Vote _ when now.role() == Role.CANDIDATE -> now.as(Role.LEADER, term, now.votedFor());
        case Append(_, var log) -> {
          me.send(from, new Appended(term, log.size()));
          yield now.as(Role.FOLLOWER, term, now.votedFor()).with(log, now.committed());
        }
        case Appended(_, int length)
            when length > now.committed().size()
                && (commitsOldTerms || now.log().get(length - 1) == term) ->
            now.with(now.log(), List.copyOf(now.log().subList(0, length)));
        default -> now;
      };
    }
  }

  @Override
  public void define(Actors<Message> system) {
    var all = system.add("s", SERVERS, new Server(commitsOldTerms));
    system.ordered().budget("elections", elections).budget("entries", entries);
    system.budget("sends", sends);

    system.always(
        "CommitsSurvive",
        w ->
            w.countIf(all, it -> w.countIf(all, other -> other.has(it.committed())) < MAJORITY)
                == 0);
    system.sometimes("Committed", w -> w.countIf(all, it -> !it.committed().isEmpty()) > 0);
  }
}
