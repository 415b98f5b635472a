package org.example;

import java.util.Set;
import tern.harness.*;

/// A server grants a lock to one client at a time, and takes it back when the lease expires.
public record LockServer(int clients, int expiries) implements ActorSystem<LockServer.Message> {
  public LockServer() {
    this(2, 1); // the defaults for the command line
  }

  public enum Message { Ask, Grant, Release }

  public enum Phase { IDLE, WAITING, HOLDING }

  /// The server's state: the client that has the lock, or the empty set.
  public record Lock(Set<Address> owner) {}

  record Server() implements Actor<Lock, Message> {
    public Lock start(Context<Message> me) {
      return new Lock(Set.of());
    }

    public Lock receive(Lock lock, Address from, Message message, Context<Message> me) {
      if (message == Message.Ask) {
        if (!lock.owner().isEmpty()) {
          return me.later(); // the message stays in the network
        }
        me.send(from, Message.Grant);
        me.setTimer("lease");
        return new Lock(Set.of(from));
      }
      if (!lock.owner().contains(from)) {
        return me.ignore(); // the message is dropped
      }
      me.cancelTimer("lease");
      return new Lock(Set.of());
    }

    public Lock timeout(Lock lock, String timer, Context<Message> me) {
      me.spend("expiries");
      return new Lock(Set.of());
    }
  }

  record Client() implements Actor<Phase, Message> {
    public Phase start(Context<Message> me) {
      return Phase.IDLE;
    }

    public void steps(Phase phase, Steps<Phase, Message> steps) {
      if (phase == Phase.IDLE) {
        steps.addOptional("Ask", me -> tell(me, Message.Ask, Phase.WAITING));
      } else if (phase == Phase.HOLDING) {
        steps.add("Release", me -> tell(me, Message.Release, Phase.IDLE));
      }
    }

    public Phase receive(Phase phase, Address from, Message grant, Context<Message> me) {
      return Phase.HOLDING;
    }

    private static Phase tell(Context<Message> me, Message message, Phase next) {
      me.send(me.address("server"), message);
      return next;
    }
  }

  public void define(Actors<Message> system) {
    ActorGroup<Lock> server = system.add("server", new Server());
    ActorGroup<Phase> all = system.add("client", clients, new Client()); // client1, client2, ...
    system.unordered().budget("expiries", expiries);

    // Once its lease has expired, a client still believes that it holds the lock.
    system.always("Exclusive", world -> world.count(all, Phase.HOLDING) <= 1);
    system.sometimes("Granted", world -> !world.state(server).owner().isEmpty());
    system.leadsTo("Served", all,
        (world, client) -> world.state(all, client) == Phase.WAITING,
        (world, client) -> world.state(all, client) == Phase.HOLDING);
    system.fair(Fairness.strong().each()); // or else one client can starve the other

    // The variables of the TLA+ spec. Without a spec, leave these out.
    system.variable("owner", world -> world.state(server).owner());
    system.variable("phase", world -> world.states(all));
    system.variable("left", world -> world.left("expiries"));
    system.variable("network", world -> world.network());
  }
}
