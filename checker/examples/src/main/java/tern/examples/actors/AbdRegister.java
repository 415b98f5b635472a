package tern.examples.actors;

import java.util.Set;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Copy;
import tern.harness.Register;

/// The replicated register of Attiya, Bar-Noy and Dolev, for one writer. A write stores a value
/// with a new version at a majority of replicas. A read asks a majority for their values, and
/// writes the newest back to a majority before it returns, so that no later read can return an
/// older one.
///
/// The writer writes 1, 2 and so on, so each value serves as its own version.
///
/// @param writes the number of writes, one after the other
/// @param reads the number of reads by each reader, one after the other
/// @param skipsWriteBack the mistake of returning from a read without writing back
public record AbdRegister(int replicas, int writes, int readers, int reads, boolean skipsWriteBack)
    implements ActorSystem<AbdRegister.Message> {

  public AbdRegister() {
    this(3, 1, 1, 2, false);
  }

  /// A message. A reply repeats the client's number for the operation.
  public sealed interface Message {}

  public record Query(int operation) implements Message {}

  public record Value(int operation, int value) implements Message {}

  public record Store(int operation, int value) implements Message {}

  public record Stored(int operation) implements Message {}

  public enum Phase {
    IDLE,
    QUERYING,
    STORING
  }

  /// A client's state, with the number of its last operation and the replies in this phase.
  public record State(Phase phase, int operation, int value, Set<Address> replied) {}

  record Replica() implements Actor<Integer, Message> {
    @Override
    public Integer start(Context<Message> me) {
      return 0;
    }

    @Override
    public Integer receive(Integer held, Address from, Message message, Context<Message> me) {
      if (message instanceof Store(int operation, int value)) {
        me.send(from, new Stored(operation));
        return Math.max(held, value);
      }
      me.send(from, new Value(((Query) message).operation(), held));
      return held;
    }
  }

  record Client(boolean writer, int operations, int majority, boolean skipsWriteBack)
      implements Actor<State, Message> {
    @Override
    public State start(Context<Message> me) {
      return new State(Phase.IDLE, 0, 0, Set.of());
    }

    @Override
    public void steps(State now, Steps<State, Message> steps) {
      int next = now.operation() + 1;
      if (now.phase() == Phase.IDLE && next <= operations) {
        steps.add(
            writer ? "Write" : "Read",
            me -> {
              me.invoke(writer ? new Register.Write<>(next) : new Register.Read<>());
              return writer ? store(next, next, me) : query(next, me);
            });
      }
    }

    @Override
    public State receive(State now, Address from, Message message, Context<Message> me) {
      var replied = Copy.with(now.replied(), from);
      boolean enough = replied.size() == majority;
      return switch (message) {
        case Value(int id, int value)
            when id == now.operation() && now.phase() == Phase.QUERYING -> {
          int newest = Math.max(now.value(), value);
          if (!enough) {
            yield new State(now.phase(), id, newest, replied);
          }
          yield skipsWriteBack ? complete(id, newest, me) : store(id, newest, me);
        }
        case Stored(int id) when id == now.operation() && now.phase() == Phase.STORING ->
            enough
                ? complete(id, now.value(), me)
                : new State(now.phase(), id, now.value(), replied);
        default -> me.ignore();
      };
    }

    private static State query(int operation, Context<Message> me) {
      me.broadcast(me.group("replica"), new Query(operation));
      return new State(Phase.QUERYING, operation, 0, Set.of());
    }

    private static State store(int operation, int value, Context<Message> me) {
      me.broadcast(me.group("replica"), new Store(operation, value));
      return new State(Phase.STORING, operation, value, Set.of());
    }

    private static State complete(int operation, int value, Context<Message> me) {
      me.complete(value);
      return new State(Phase.IDLE, operation, 0, Set.of());
    }
  }

  @Override
  public void define(Actors<Message> system) {
    int majority = replicas / 2 + 1;
    system.add("writer", new Client(true, writes, majority, false));
    system.addSymmetric("replica", replicas, new Replica());
    system.addSymmetric("reader", readers, new Client(false, reads, majority, skipsWriteBack));
    system.ordered().linearizable("Linearizable", new Register<>(0));
  }
}
