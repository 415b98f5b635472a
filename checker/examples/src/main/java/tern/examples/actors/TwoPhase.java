package tern.examples.actors;

import java.util.Set;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Copy;
import tern.harness.World;

/// Two-phase commit. Each resource manager either aborts, or prepares and tells the coordinator.
/// The coordinator commits once all have prepared, and may abort until then. A manager that has
/// prepared must wait for that decision, so it is blocked if the coordinator crashes. TLA+:
/// `TwoPhase.tla`.
///
/// @param managers the number of resource managers
/// @param crashes 1 if the coordinator may crash, or else 0
/// @param commitsOnMajority the mistake of committing once a majority has prepared
public record TwoPhase(int managers, int crashes, boolean commitsOnMajority)
    implements ActorSystem<TwoPhase.Message> {

  public TwoPhase() {
    this(/* managers= */ 3, /* crashes= */ 0, /* commitsOnMajority= */ false);
  }

  public enum Phase {
    WORKING,
    PREPARED,
    COMMITTED,
    ABORTED
  }

  public enum Message {
    Prepared,
    Commit,
    Abort
  }

  /// The coordinator's state, with the managers that it knows to be prepared.
  public record Tally(Phase phase, Set<Address> prepared) {}

  /// The coordinator, which commits once `needed` managers have prepared.
  record Coordinator(int needed) implements Actor<Tally, Message> {
    @Override
    public Tally start(Context<Message> me) {
      return new Tally(Phase.WORKING, Set.of());
    }

    @Override
    public Tally receive(Tally tally, Address from, Message prepared, Context<Message> me) {
      if (tally.phase() != Phase.WORKING || tally.prepared().contains(from)) {
        return me.ignore();
      }
      return new Tally(Phase.WORKING, Copy.with(tally.prepared(), from));
    }

    @Override
    public void steps(Tally tally, Steps<Tally, Message> steps) {
      if (tally.phase() == Phase.WORKING) {
        if (tally.prepared().size() >= needed) {
          steps.add("Commit", me -> decide(tally, Phase.COMMITTED, Message.Commit, me));
        }
        steps.add("Abort", me -> decide(tally, Phase.ABORTED, Message.Abort, me));
      }
    }

    private static Tally decide(Tally tally, Phase phase, Message order, Context<Message> me) {
      me.broadcast(me.group("manager"), order);
      return new Tally(phase, tally.prepared());
    }
  }

  record Manager() implements Actor<Phase, Message> {
    @Override
    public Phase start(Context<Message> me) {
      return Phase.WORKING;
    }

    @Override
    public void steps(Phase phase, Steps<Phase, Message> steps) {
      if (phase == Phase.WORKING) {
        steps.addOptional("Refuse", _ -> Phase.ABORTED);
        steps.add(
            "Prepare",
            me -> {
              me.send(me.address("coordinator"), Message.Prepared);
              return Phase.PREPARED;
            });
      }
    }

    @Override
    public Phase receive(Phase phase, Address from, Message order, Context<Message> me) {
      if (phase == Phase.COMMITTED || phase == Phase.ABORTED) {
        return me.ignore();
      }
      return order == Message.Commit ? Phase.COMMITTED : Phase.ABORTED;
    }
  }

  @Override
  public void define(Actors<Message> system) {
    int needed = commitsOnMajority ? managers / 2 + 1 : managers;
    var coordinator = system.add("coordinator", new Coordinator(needed));
    var all = system.addSymmetric("manager", managers, new Manager());
    system.persistent().crashes(crashes, coordinator);

    system.always(
        "Consistent", w -> w.count(all, Phase.COMMITTED) == 0 || w.count(all, Phase.ABORTED) == 0);
    system.sometimes("AllCommitted", w -> w.count(all, Phase.COMMITTED) == managers);
    system.eventually("NobodyWaits", w -> w.count(all, Phase.PREPARED) == 0);

    system.variable("decision", w -> w.state(coordinator).phase());
    system.variable("heard", w -> w.state(coordinator).prepared());
    system.variable("up", w -> w.isUp(coordinator.address()));
    system.variable("phase", w -> w.states(all));
    system.variable("sent", World::network);
  }
}
