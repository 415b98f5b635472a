import tern.harness.*;

/// Two clients write to a store, whose second write throws a message of two lines.
public record Store() implements ActorSystem<String> {
  record Server() implements Actor<Integer, String> {
    public Integer start(Context<String> me) {
      return 0;
    }

    public Integer receive(Integer writes, Address from, String message, Context<String> me) {
      if (writes == 1) {
        throw new IllegalStateException("second write\nto the key");
      }
      return writes + 1;
    }
  }

  record Client() implements Actor<Boolean, String> {
    public Boolean start(Context<String> me) {
      me.send(me.address("store"), "Put");
      return true;
    }

    public Boolean receive(Boolean sent, Address from, String message, Context<String> me) {
      return sent;
    }
  }

  public void define(Actors<String> system) {
    var store = system.add("store", new Server());
    system.add("client", 2, new Client());
    system.always("Small", world -> world.state(store) < 5);
  }
}
