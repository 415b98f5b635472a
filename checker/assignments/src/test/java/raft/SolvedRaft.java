package raft;

import raft.Raft.Message;
import tern.harness.ActorSystem;
import tern.harness.Actors;

/// Three servers of the [Solution], as a protocol for the commands.
public record SolvedRaft(int elections, int heartbeats, int commands, Solution.Mistake mistake)
    implements ActorSystem<Message> {
  public SolvedRaft() {
    this(1, 1, 1, Solution.Mistake.NONE);
  }

  @Override
  public void define(Actors<Message> system) {
    Invariants.declare(system, new Solution(Solution.Style.PLAIN, mistake), 3, commands);
    system.timeouts(Raft.ELECTION, elections).timeouts(Raft.HEARTBEAT, heartbeats);
  }
}
