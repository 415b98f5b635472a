import java.util.Set;
import tern.harness.*;

public record Payment(int customers, boolean remembers) implements ActorSystem<Payment.Message> {
  public Payment() {
    this(2, true); // the defaults; --set changes them
  }

  public sealed interface Message {}
  public record Pay(int amount) implements Message {}
  public record Receipt() implements Message {}

  public enum Phase { IDLE, WAITING, DONE }

  public record Account(int balance, Set<Address> paid) {}

  record Customer() implements Actor<Phase, Message> {
    public Phase start(Context<Message> me) {
      return Phase.IDLE;
    }

    public void steps(Phase phase, Steps<Phase, Message> steps) {
      if (phase == Phase.IDLE) {
        steps.add("Buy", me -> {
          me.send(me.address("shop"), new Pay(5));
          return Phase.WAITING;
        });
      }
    }

    public Phase receive(Phase phase, Address from, Message receipt, Context<Message> me) {
      return Phase.DONE;
    }
  }

  record Shop(boolean remembers) implements Actor<Account, Message> {
    public Account start(Context<Message> me) {
      return new Account(0, Set.of());
    }

    public Account receive(Account now, Address from, Message message, Context<Message> me) {
      if (!(message instanceof Pay(int amount)) || (remembers && now.paid().contains(from))) {
        return me.ignore();
      }
      me.send(from, new Receipt());
      return new Account(now.balance() + amount, Copy.with(now.paid(), from));
    }
  }

  public void define(Actors<Message> system) {
    var all = system.add("customer", customers, new Customer()); // customer1, customer2, ...
    var shop = system.add("shop", new Shop(remembers));
    system.unordered().duplicates(1); // see also ordered(), loses(n) and crashes(n, group)
    system.always("PaidOnce", w -> w.state(shop).balance() == 5 * w.state(shop).paid().size());
    system.sometimes("AllDone", w -> w.count(all, Phase.DONE) == customers);
  }
}
