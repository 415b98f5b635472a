package org.example.direct;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.example.RegisterMachine;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.RAFT;

/** The library's own protocols for one server, with their threads and the default log in files. */
class Member {
  final RAFT raft = new RAFT();
  final ELECTION election = new ELECTION();
  private final RegisterMachine machine = new RegisterMachine();

  Member(String name, Path directory) {
    raft.raftId(name).members(List.of("A", "B", "C")).stateMachine(machine);
    raft.logDir(directory.toString());
    election.voteTimeout(1_500); // long enough for a test to act within one round
  }

  CompletableFuture<Integer> write(int value) {
    return RegisterMachine.write(raft, value);
  }

  CompletableFuture<Integer> read() {
    return RegisterMachine.read(raft);
  }

  List<Integer> applied() {
    return machine.written();
  }

  boolean leads() {
    return raft.isLeader();
  }

  boolean isVoting() {
    return election.isVotingThreadRunning();
  }

  long term() {
    return raft.currentTerm();
  }

  /** Returns the number of votes that this server has counted in its current round. */
  int votes() {
    return election.getVotes().numberOfValidResponses();
  }

  /**
   * Returns whether this server has counted its own vote of a term. The term alone does not show
   * that a round has begun, since the library raises it before it discards the last round's votes.
   */
  boolean hasCountedOwnVote(long term) {
    var vote = election.getVotes().getResults().get(raft.getAddress());
    return vote != null && vote.currTerm() == term;
  }
}
