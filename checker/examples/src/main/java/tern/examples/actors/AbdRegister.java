package tern.examples.actors;

import java.util.Optional;
import java.util.Set;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Copy;
import tern.harness.Register;

/// The replicated register of Attiya, Bar-Noy and Dolev, for one writer. A write stores a value
/// with a new timestamp at a majority of replicas. A read asks a majority for their values, and
/// writes the newest back to a majority before it returns, so that no later read can return an
/// older one.
///
/// A *version* is a value with its timestamp: a [Pair] if `timestamps` is set, and otherwise an
/// `Integer`. States and messages hold it as an `Object`, so that a trace shows either form without
/// a wrapper. Only `timestampOf` and `valueOf` look inside a version.
///
/// @param writes the number of writes, one after the other
/// @param reads the number of reads by each reader, one after the other
/// @param skipsWriteBack the mistake of returning from a read without writing back
/// @param timestamps whether values are letters, each in a [Pair] with a timestamp. Otherwise the
///   writer writes 1, 2 and so on, so that each value serves as its own timestamp.
public record AbdRegister(
    int replicas, int writes, int readers, int reads, boolean skipsWriteBack, boolean timestamps)
    implements ActorSystem<AbdRegister.Message> {

  public AbdRegister() {
    this(
        /* replicas= */ 3,
        /* writes= */ 1,
        /* readers= */ 1,
        /* reads= */ 2,
        /* skipsWriteBack= */ false,
        /* timestamps= */ false);
  }

  public record Pair(int timestamp, String value) {}

  /// Returns the version that the `n`th write stores, or the initial one for 0.
  private Object version(int n) {
    return timestamps ? new Pair(n, Character.toString('x' + n % 3)) : n;
  }

  private static Object valueOf(Object version) {
    return version instanceof Pair it ? it.value() : version;
  }

  private static int timestampOf(Object version) {
    return switch (version) {
      case Pair pair -> pair.timestamp();
      case Integer number -> number;
      default -> -1; // the client has heard of no version, so any is newer
    };
  }

  private static Object newer(Object held, Object other) {
    return timestampOf(held) < timestampOf(other) ? other : held;
  }

  /// A message. A reply repeats the client's number for the operation.
  public sealed interface Message {}

  public record Query(int operation) implements Message {}

  public record Value(int operation, Object value) implements Message {}

  public record Store(int operation, Object value) implements Message {}

  public record Stored(int operation) implements Message {}

  public enum Phase {
    IDLE,
    QUERYING,
    STORING
  }

  /// A client's state, with the number of its last operation and the replies in this phase.
  public record State(Phase phase, int operation, Object value, Set<Address> replied) {}

  /// A replica, whose state is the newest version that it has received.
  record Replica(Object initial) implements Actor<Object, Message> {
    @Override
    public Object start(Context<Message> me) {
      return initial;
    }

    @Override
    public Object receive(Object held, Address from, Message message, Context<Message> me) {
      return switch (message) {
        case Query(int operation) -> {
          me.send(from, new Value(operation, held));
          yield held;
        }
        case Store(int operation, var version) -> {
          me.send(from, new Stored(operation));
          yield newer(held, version);
        }
        default -> me.ignore();
      };
    }
  }

  record Client(AbdRegister register, boolean writer) implements Actor<State, Message> {
    @Override
    public State start(Context<Message> me) {
      return new State(Phase.IDLE, 0, unknown(), Set.of());
    }

    @Override
    public void steps(State now, Steps<State, Message> steps) {
      int next = now.operation() + 1;
      if (now.phase() == Phase.IDLE && next <= (writer ? register.writes() : register.reads())) {
        steps.add(
            writer ? "Write" : "Read",
            me -> {
              var version = register.version(next);
              me.invoke(writer ? new Register.Write<>(valueOf(version)) : new Register.Read<>());
              return writer ? store(next, version, me) : query(next, me);
            });
      }
    }

    @Override
    public State receive(State now, Address from, Message message, Context<Message> me) {
      var replied = Copy.with(now.replied(), from);
      boolean enough = replied.size() == register.replicas() / 2 + 1;
      return switch (message) {
        case Value(int id, var version)
            when id == now.operation() && now.phase() == Phase.QUERYING -> {
          var newest = newer(now.value(), version);
          if (!enough) {
            yield new State(now.phase(), id, newest, replied);
          }
          yield register.skipsWriteBack() ? complete(id, newest, me) : store(id, newest, me);
        }
        case Stored(int id) when id == now.operation() && now.phase() == Phase.STORING ->
            enough
                ? complete(id, now.value(), me)
                : new State(now.phase(), id, now.value(), replied);
        default -> me.ignore();
      };
    }

    /// Returns the version that a client holds before it has heard of any.
    private Object unknown() {
      return register.timestamps() ? Optional.empty() : 0;
    }

    private State query(int operation, Context<Message> me) {
      me.broadcast(me.group("replica"), new Query(operation));
      return new State(Phase.QUERYING, operation, unknown(), Set.of());
    }

    private static State store(int operation, Object version, Context<Message> me) {
      me.broadcast(me.group("replica"), new Store(operation, version));
      return new State(Phase.STORING, operation, version, Set.of());
    }

    private State complete(int operation, Object version, Context<Message> me) {
      me.complete(valueOf(version));
      var kept = register.timestamps() ? version : unknown();
      return new State(Phase.IDLE, operation, kept, Set.of());
    }
  }

  @Override
  public void define(Actors<Message> system) {
    system.add("writer", new Client(this, /* writer= */ true));
    system.addSymmetric("replica", replicas, new Replica(version(0)));
    system.addSymmetric("reader", readers, new Client(this, /* writer= */ false));
    system.ordered().linearizable("Linearizable", new Register<>(valueOf(version(0))));
  }
}
