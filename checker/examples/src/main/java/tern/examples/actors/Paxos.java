package tern.examples.actors;

import java.util.Set;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Copy;

/// Single-decree Paxos. Proposer `n` tries once, with ballot `n`, to have the value `n` chosen. In
/// the first phase, a majority of acceptors promise to refuse lower ballots, and report their last
/// votes. In the second, the proposer asks for votes for the value of the highest vote reported, or
/// for its own value if there was none. TLA+: `Paxos.tla`.
///
/// @param skipsFirstPhase the mistake of asking for votes at once
public record Paxos(int proposers, int acceptors, boolean skipsFirstPhase)
    implements ActorSystem<Paxos.Message> {

  public Paxos() {
    this(2, 3, false);
  }

  /// A vote for a value. Ballot 0 means that no vote was cast.
  public record Vote(int ballot, int value) {}

  public sealed interface Message {}

  public record Prepare(int ballot) implements Message {}

  public record Promise(Vote last) implements Message {}

  public record Accept(Vote vote) implements Message {}

  public record Accepted() implements Message {}

  public enum Phase {
    PREPARING,
    PROPOSING,
    DECIDED
  }

  /// A proposer's state, with the acceptors that have replied in this phase.
  public record Attempt(Phase phase, Vote vote, Set<Address> replied) {}

  /// An acceptor's state: the highest ballot that it has seen, and its last vote.
  public record Ledger(int promised, Vote last) {}

  record Proposer(int majority, boolean skipsFirstPhase) implements Actor<Attempt, Message> {
    @Override
    public Attempt start(Context<Message> me) {
      int number = me.self().index();
      if (skipsFirstPhase) {
        return propose(number, me);
      }
      me.broadcast(me.group("acceptor"), new Prepare(number));
      return new Attempt(Phase.PREPARING, new Vote(0, number), Set.of());
    }

    @Override
    public Attempt receive(Attempt now, Address from, Message message, Context<Message> me) {
      var replied = Copy.with(now.replied(), from);
      boolean enough = replied.size() == majority;
      return switch (message) {
        case Promise(var last) when now.phase() == Phase.PREPARING -> {
          var highest = last.ballot() > now.vote().ballot() ? last : now.vote();
          yield enough ? propose(highest.value(), me) : new Attempt(now.phase(), highest, replied);
        }
        case Accepted() when now.phase() == Phase.PROPOSING ->
            new Attempt(enough ? Phase.DECIDED : now.phase(), now.vote(), replied);
        default -> me.ignore();
      };
    }

    private static Attempt propose(int value, Context<Message> me) {
      var vote = new Vote(me.self().index(), value);
      me.broadcast(me.group("acceptor"), new Accept(vote));
      return new Attempt(Phase.PROPOSING, vote, Set.of());
    }
  }

  record Acceptor() implements Actor<Ledger, Message> {
    @Override
    public Ledger start(Context<Message> me) {
      return new Ledger(/* promised= */ 0, new Vote(/* ballot= */ 0, /* value= */ 0));
    }

    @Override
    public Ledger receive(Ledger now, Address from, Message message, Context<Message> me) {
      return switch (message) {
        case Prepare(int ballot) when ballot > now.promised() -> {
          me.send(from, new Promise(now.last()));
          yield new Ledger(ballot, now.last());
        }
        case Accept(var vote) when vote.ballot() >= now.promised() -> {
          me.send(from, new Accepted());
          yield new Ledger(vote.ballot(), vote);
        }
        default -> me.ignore();
      };
    }
  }

  @Override
  public void define(Actors<Message> system) {
    var all = system.add("proposer", proposers, new Proposer(acceptors / 2 + 1, skipsFirstPhase));
    system.addSymmetric("acceptor", acceptors, new Acceptor());
    system.persistent();

    system.always(
        "Agreement",
        w -> {
          var decided = w.states(all).values().stream().filter(it -> it.phase() == Phase.DECIDED);
          return decided.map(it -> it.vote().value()).distinct().count() <= 1;
        });
    system.sometimes("AllDecided", w -> w.countIf(all, it -> it.phase() != Phase.DECIDED) == 0);
  }
}
