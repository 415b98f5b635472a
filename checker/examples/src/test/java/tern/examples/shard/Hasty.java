package tern.examples.shard;

import io.vavr.collection.Set;
import java.util.List;
import tern.checker.engine.Step;
import tern.harness.StateMachine;

/// A variant of the [Shard] whose source does not wait to be asked. It freezes in the step of each
/// write, if it has an attempt left. Nor does it keep the spec's history of acknowledged writes.
record Hasty(int attempts, boolean checksAttempt)
    implements StateMachine<Hasty.State, Shard.Event> {
  record State(Store source, Store target, Set<Message> network) {}

  @Override
  public State initial() {
    return forget(new Shard(attempts).initial());
  }

  @Override
  public List<Step<State, Shard.Event>> steps(State now) {
    var whole = new Shard.State(now.source, now.target, now.network, now.source.log());
    return new Shard(attempts, checksAttempt)
        .steps(whole).stream()
            .map(it -> new Step<>(it.event(), forget(freezeAfterWrite(it))))
            .toList();
  }

  private Shard.State freezeAfterWrite(Step<Shard.State, Shard.Event> step) {
    var next = step.next();
    boolean freezes = step.event() instanceof Shard.Write && next.source().attempt() < attempts;
    return freezes ? next.atSource(next.source().freeze()) : next;
  }

  private static State forget(Shard.State state) {
    return new State(state.source(), state.target(), state.network());
  }
}
