package org.example;

import java.util.List;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Register;

/// A client that writes one of `values` to a store, and sends it again after a timeout. It uses
/// every feature of actors that adds to the state. The store keeps nothing across a restart.
public record Mailer(int losses, int restarts, List<Integer> values)
    implements ActorSystem<Integer> {
  public Mailer() {
    this(0, 0, List.of(1, 2));
  }

  private record Client(List<Integer> values) implements Actor<Integer, Integer> {
    @Override
    public Integer start(Context<Integer> me) {
      return 0;
    }

    @Override
    public void steps(Integer value, Steps<Integer, Integer> steps) {
      if (value == 0) {
        steps.add(
            "Write",
            me -> {
              int chosen = me.choose(values);
              me.invoke(new Register.Write<>(chosen));
              me.setTimer("retry");
              me.send(me.address("store"), chosen);
              return chosen;
            });
      }
    }

    @Override
    public Integer timeout(Integer value, String timer, Context<Integer> me) {
      me.spend("retries");
      me.send(me.address("store"), value);
      return value;
    }

    @Override
    public Integer receive(Integer value, Address from, Integer stored, Context<Integer> me) {
      if (value < 0) {
        return me.ignore();
      }
      me.cancelTimer("retry");
      me.complete(stored);
      return -1;
    }
  }

  private record Store() implements Actor<Integer, Integer> {
    @Override
    public Integer start(Context<Integer> me) {
      return 0;
    }

    @Override
    public Integer receive(Integer held, Address from, Integer value, Context<Integer> me) {
      me.send(from, value);
      return value;
    }
  }

  @Override
  public void define(Actors<Integer> system) {
    var client = system.add("client", new Client(values));
    var store = system.add("store", new Store());
    system.ordered().loses(losses).restarts(restarts, store).budget("retries", 1);
    system.linearizable("Linearizable", new Register<>(0));
    system.always("Kept", world -> world.state(client) >= 0 || world.state(store) > 0);
    system.eventually("Done", world -> world.state(client) < 0);
  }
}
