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
/// Throughout, the type `V` is a *version*: a value with its timestamp.
///
/// @param writes the number of writes, one after the other
/// @param reads the number of reads by each reader, one after the other
/// @param skipsWriteBack the mistake of returning from a read without writing back
/// @param timestamps whether values are letters, each in a [Pair] with a timestamp. Otherwise the
///   writer writes 1, 2 and so on, so that each value serves as its own timestamp.
public record AbdRegister(
    int replicas, int writes, int readers, int reads, boolean skipsWriteBack, boolean timestamps)
    implements ActorSystem<AbdRegister.Message<?>> {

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

  /// A message. A reply repeats the client's number for the operation.
  public sealed interface Message<V> {}

  public record Query<V>(int operation) implements Message<V> {}

  public record Value<V>(int operation, V value) implements Message<V> {}

  public record Store<V>(int operation, V value) implements Message<V> {}

  public record Stored<V>(int operation) implements Message<V> {}

  public enum Phase {
    IDLE,
    QUERYING,
    STORING
  }

  /// A client's state, with the number of its last operation and the replies in this phase.
  public record State<V>(Phase phase, int operation, V value, Set<Address> replied) {}

  /// A replica, whose state is the newest version that it has received.
  record Replica<V>(Versions<V, ?> versions) implements Actor<V, Message<V>> {
    @Override
    public V start(Context<Message<V>> me) {
      return versions.version(0);
    }

    @Override
    public V receive(V held, Address from, Message<V> message, Context<Message<V>> me) {
      return switch (message) {
        case Query(int operation) -> {
          me.send(from, new Value<>(operation, held));
          yield held;
        }
        case Store(int operation, V version) -> {
          me.send(from, new Stored<>(operation));
          yield versions.newer(held, version);
        }
        default -> me.ignore();
      };
    }
  }

  record Client<V>(AbdRegister register, Versions<V, ?> versions, boolean writer)
      implements Actor<State<V>, Message<V>> {
    @Override
    public State<V> start(Context<Message<V>> me) {
      return new State<>(Phase.IDLE, 0, versions.unknown(), Set.of());
    }

    @Override
    public void steps(State<V> now, Steps<State<V>, Message<V>> steps) {
      int next = now.operation() + 1;
      if (now.phase() == Phase.IDLE && next <= (writer ? register.writes() : register.reads())) {
        steps.add(
            writer ? "Write" : "Read",
            me -> {
              V version = versions.version(next);
              me.invoke(
                  writer ? new Register.Write<>(versions.valueOf(version)) : new Register.Read<>());
              return writer ? store(next, version, me) : query(next, me);
            });
      }
    }

    @Override
    public State<V> receive(
        State<V> now, Address from, Message<V> message, Context<Message<V>> me) {
      var replied = Copy.with(now.replied(), from);
      boolean enough = replied.size() == register.replicas() / 2 + 1;
      return switch (message) {
        case Value(int id, V version)
            when id == now.operation() && now.phase() == Phase.QUERYING -> {
          V newest = versions.newer(now.value(), version);
          if (!enough) {
            yield new State<>(now.phase(), id, newest, replied);
          }
          yield register.skipsWriteBack() ? complete(id, newest, me) : store(id, newest, me);
        }
        case Stored(int id) when id == now.operation() && now.phase() == Phase.STORING ->
            enough
                ? complete(id, now.value(), me)
                : new State<>(now.phase(), id, now.value(), replied);
        default -> me.ignore();
      };
    }

    private State<V> query(int operation, Context<Message<V>> me) {
      me.broadcast(me.group("replica"), new Query<>(operation));
      return new State<>(Phase.QUERYING, operation, versions.unknown(), Set.of());
    }

    private State<V> store(int operation, V version, Context<Message<V>> me) {
      me.broadcast(me.group("replica"), new Store<>(operation, version));
      return new State<>(Phase.STORING, operation, version, Set.of());
    }

    private State<V> complete(int operation, V version, Context<Message<V>> me) {
      me.complete(versions.valueOf(version));
      V kept = register.timestamps() ? version : versions.unknown();
      return new State<>(Phase.IDLE, operation, kept, Set.of());
    }
  }

  @Override
  public void define(Actors<Message<?>> system) {
    Versions<?, ?> versions = timestamps ? new Letters() : new Numbers();
    define(system, versions);
  }

  private <V> void define(Actors<?> empty, Versions<V, ?> versions) {
    @SuppressWarnings("unchecked") // only the actors below send messages
    var system = (Actors<Message<V>>) empty;
    system.add("writer", new Client<>(this, versions, /* writer= */ true));
    system.addSymmetric("replica", replicas, new Replica<>(versions));
    system.addSymmetric("reader", readers, new Client<>(this, versions, /* writer= */ false));
    var initial = versions.valueOf(versions.version(0));
    system.ordered().linearizable("Linearizable", new Register<>(initial));
  }

  /// The form of the versions, which `timestamps` selects.
  ///
  /// @param <V> a version
  /// @param <T> a value, as clients write and read it
  interface Versions<V, T> {
    /// Returns the version that the `n`th write stores, or the initial one for 0.
    V version(int n);

    /// Returns the version that a client holds before it has heard of any. No version is older.
    V unknown();

    int timestampOf(V version);

    T valueOf(V version);

    default V newer(V held, V other) {
      return timestampOf(held) < timestampOf(other) ? other : held;
    }
  }

  /// The values 0, 1, 2 and so on, each of which serves as its own timestamp.
  record Numbers() implements Versions<Integer, Integer> {
    @Override
    public Integer version(int n) {
      return n;
    }

    @Override
    public Integer unknown() {
      return 0;
    }

    @Override
    public int timestampOf(Integer version) {
      return version;
    }

    @Override
    public Integer valueOf(Integer version) {
      return version;
    }
  }

  /// The values x, y and z in turn. Stored traces have a bare [Pair] for a version, and an empty
  /// `Optional` for the unknown one, so their only common type is `Object`.
  record Letters() implements Versions<Object, String> {
    @Override
    public Pair version(int n) {
      return new Pair(n, Character.toString('x' + n % 3));
    }

    @Override
    public Optional<Pair> unknown() {
      return Optional.empty();
    }

    @Override
    public int timestampOf(Object version) {
      return version instanceof Pair pair ? pair.timestamp() : -1;
    }

    @Override
    public String valueOf(Object version) {
      return ((Pair) version).value();
    }
  }
}
