package tern.examples.published;

import java.util.Set;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Copy;

/// Single-decree Paxos, as a literal reader of Lamport's "Paxos Made Simple" writes it. A proposer
/// may send its `Accept` to acceptors that never saw its `Prepare`, and may try again with a higher
/// ballot. Only a `Prepare` raises an acceptor's promise, so an acceptor can vote in a high ballot,
/// and then replace that vote with one in a lower ballot.
///
/// Modelled after Stack Overflow question 29880949, "Contradiction in Lamport's Paxos made simple
/// paper", and Brooker's "The Bug in Paxos Made Simple". It leaves out refusals and separate
/// learners.
///
/// @param ballots the number of ballots that all proposers together may start
/// @param fixed whether a vote raises the promise too
record PaxosPromise(int acceptors, int proposers, int ballots, boolean fixed)
    implements ActorSystem<PaxosPromise.Message> {
  /// Creates the smallest size at which the bug is known.
  PaxosPromise() {
    this(3, 2, 3, false);
  }

  /// A vote. Ballot 0 with the value 0 stands for "no vote". Proposer `n` wants the value `n`.
  record Vote(int ballot, int value) {}

  sealed interface Message {}

  record Prepare(int ballot) implements Message {}

  record Promise(int ballot, Vote last) implements Message {}

  record Accept(int ballot, int value) implements Message {}

  record Accepted(int ballot) implements Message {}

  record Memory(int promised, Vote last) {}

  record Acceptor(boolean fixed) implements Actor<Memory, Message> {
    @Override
    public Memory start(Context<Message> me) {
      return new Memory(0, new Vote(0, 0));
    }

    @Override
    public Memory receive(Memory s, Address from, Message message, Context<Message> me) {
      if (message instanceof Prepare(int ballot) && ballot > s.promised) {
        me.send(from, new Promise(ballot, s.last));
        return new Memory(ballot, s.last);
      }
      if (message instanceof Accept(int ballot, int value) && ballot >= s.promised) {
        me.send(from, new Accepted(ballot));
        return new Memory(fixed ? ballot : s.promised, new Vote(ballot, value));
      }
      return me.ignore();
    }
  }

  enum Phase {
    IDLE,
    PREPARING,
    ACCEPTING,
    DECIDED
  }

  /// A proposer's state. `best` is the highest vote reported so far, and from the second phase on
  /// the proposal.
  record Attempt(Phase phase, int ballot, Set<Address> replies, Vote best) {}

  record Proposer(int proposers, int quorum) implements Actor<Attempt, Message> {
    @Override
    public Attempt start(Context<Message> me) {
      return new Attempt(Phase.IDLE, 0, Set.of(), new Vote(0, 0));
    }

    @Override
    public void steps(Attempt s, Steps<Attempt, Message> steps) {
      if (s.phase == Phase.DECIDED) {
        return;
      }
      steps.add(
          "Propose",
          me -> {
            me.spend("ballots");
            int ballot = s.ballot == 0 ? me.self().index() : s.ballot + proposers;
            me.broadcast(me.group("a"), new Prepare(ballot));
            return new Attempt(Phase.PREPARING, ballot, Set.of(), new Vote(0, 0));
          });
    }

    @Override
    public Attempt receive(Attempt s, Address from, Message message, Context<Message> me) {
      var replies = Copy.with(s.replies, from);
      if (message instanceof Promise(int ballot, Vote last)
          && ballot == s.ballot
          && s.phase == Phase.PREPARING) {
        Vote best = last.ballot > s.best.ballot ? last : s.best;
        if (replies.size() < quorum) {
          return new Attempt(s.phase, ballot, replies, best);
        }
        int value = best.ballot == 0 ? me.self().index() : best.value;
        me.broadcast(me.group("a"), new Accept(ballot, value));
        return new Attempt(Phase.ACCEPTING, ballot, Set.of(), new Vote(ballot, value));
      }
      if (message instanceof Accepted(int ballot)
          && ballot == s.ballot
          && s.phase == Phase.ACCEPTING) {
        if (replies.size() < quorum) {
          return new Attempt(s.phase, ballot, replies, s.best);
        }
        return new Attempt(Phase.DECIDED, ballot, Set.of(), s.best);
      }
      return me.ignore();
    }
  }

  @Override
  public void define(Actors<Message> system) {
    system.add("a", acceptors, new Acceptor(fixed));
    var all = system.add("p", proposers, new Proposer(proposers, acceptors / 2 + 1));
    system.unordered().budget("ballots", ballots);

    system.always(
        "Agreement",
        w ->
            w.states(all).values().stream()
                    .filter(s -> s.phase == Phase.DECIDED)
                    .map(s -> s.best.value)
                    .distinct()
                    .count()
                <= 1);
  }
}
