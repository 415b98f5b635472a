package tern.examples.actors;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Copy;

/// Single-decree Paxos with two proposers, which want "x" and "y", and three acceptors. Unlike in
/// [Paxos], a proposer may retry with a higher ballot, so each reply names the ballot that it
/// answers. Channels keep the order of messages, which Paxos does not need, to save states.
///
/// @param retries the number of times that a proposer may give up its ballot for a higher one
/// @param skipsFirstPhase the mistake of asking for votes at once
public record PaxosRetry(int retries, boolean skipsFirstPhase)
    implements ActorSystem<PaxosRetry.Message> {
  private static final List<String> WISHES = List.of("x", "y");
  private static final int MAJORITY = 2;

  public PaxosRetry() {
    this(/* retries= */ 0, /* skipsFirstPhase= */ false);
  }

  public record Vote(int ballot, String value) {}

  public sealed interface Message {}

  public record Prepare(int ballot) implements Message {}

  public record Promise(int ballot, Optional<Vote> last) implements Message {}

  public record Accept(int ballot, String value) implements Message {}

  public record Accepted(int ballot) implements Message {}

  public enum Phase {
    PREPARING,
    PROPOSING,
    DECIDED
  }

  /// A proposer's state, with the acceptors that have replied in this phase.
  ///
  /// @param heard the ballot of the vote from which `value` is taken, or 0 for the proposer's own
  public record Attempt(Phase phase, int ballot, String value, int heard, Set<Address> replied) {}

  /// An acceptor's state. The protocol needs only the last vote; the others show what is chosen.
  public record Ledger(int promised, List<Vote> votes) {}

  record Proposer(boolean skipsFirstPhase) implements Actor<Attempt, Message> {
    @Override
    public Attempt start(Context<Message> me) {
      return begin(me.self().index(), me);
    }

    @Override
    public void steps(Attempt now, Steps<Attempt, Message> steps) {
      if (now.phase() != Phase.DECIDED) {
        steps.add(
            "Retry",
            me -> {
              me.spend("retries");
              return begin(now.ballot() + WISHES.size(), me);
            });
      }
    }

    private Attempt begin(int ballot, Context<Message> me) {
      var wish = WISHES.get(me.self().index() - 1);
      var message = skipsFirstPhase ? new Accept(ballot, wish) : new Prepare(ballot);
      me.broadcast(me.group("acceptor"), message);
      var phase = skipsFirstPhase ? Phase.PROPOSING : Phase.PREPARING;
      return new Attempt(phase, ballot, wish, 0, Set.of());
    }

    @Override
    public Attempt receive(Attempt now, Address from, Message message, Context<Message> me) {
      var replied = Copy.with(now.replied(), from);
      boolean enough = replied.size() == MAJORITY;
      return switch (message) {
        case Promise(int ballot, var last)
            when ballot == now.ballot() && now.phase() == Phase.PREPARING -> {
          var highest =
              last.filter(it -> it.ballot() > now.heard())
                  .orElse(new Vote(now.heard(), now.value()));
          if (!enough) {
            yield new Attempt(now.phase(), ballot, highest.value(), highest.ballot(), replied);
          }
          me.broadcast(me.group("acceptor"), new Accept(ballot, highest.value()));
          yield new Attempt(Phase.PROPOSING, ballot, highest.value(), highest.ballot(), Set.of());
        }
        case Accepted(int ballot) when ballot == now.ballot() && now.phase() == Phase.PROPOSING ->
            new Attempt(
                enough ? Phase.DECIDED : now.phase(), ballot, now.value(), now.heard(), replied);
        default -> me.ignore();
      };
    }
  }

  record Acceptor() implements Actor<Ledger, Message> {
    @Override
    public Ledger start(Context<Message> me) {
      return new Ledger(0, List.of());
    }

    @Override
    public Ledger receive(Ledger now, Address from, Message message, Context<Message> me) {
      return switch (message) {
        case Prepare(int ballot) when ballot > now.promised() -> {
          me.send(from, new Promise(ballot, now.votes().reversed().stream().findFirst()));
          yield new Ledger(ballot, now.votes());
        }
        case Accept(int ballot, var value) when ballot >= now.promised() -> {
          me.send(from, new Accepted(ballot));
          yield new Ledger(ballot, Copy.with(now.votes(), new Vote(ballot, value)));
        }
        default -> me.ignore();
      };
    }
  }

  /// Returns the values for which a majority of acceptors have voted in one ballot.
  private static Set<String> chosen(List<Ledger> ledgers) {
    return ledgers.stream()
        .flatMap(it -> it.votes().stream())
        .filter(
            vote -> ledgers.stream().filter(it -> it.votes().contains(vote)).count() >= MAJORITY)
        .map(Vote::value)
        .collect(Collectors.toSet());
  }

  @Override
  public void define(Actors<Message> system) {
    system.add("proposer", WISHES.size(), new Proposer(skipsFirstPhase));
    system.addSymmetric("acceptor", 3, new Acceptor());
    system.ordered().budget("retries", retries);

    system.always("Agreement", w -> chosen(w.states(Ledger.class)).size() <= 1);
    system.sometimes("Chosen", w -> !chosen(w.states(Ledger.class)).isEmpty());
  }
}
