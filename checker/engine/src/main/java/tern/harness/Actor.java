package tern.harness;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import tern.checker.engine.InvalidProtocolException;

/// The behaviour of one participant of an [ActorSystem], or of a group of them.
///
/// Each handler takes the actor's state and returns its next state, as one atomic step. Handlers
/// must be pure: they act only through their [Context], and keep nothing in fields but constants.
/// States and messages must be immutable values, such as records, enums and unmodifiable
/// collections of them; see [Copy].
///
/// @param <S> the actor's state
/// @param <M> a message of the system
public interface Actor<S, M> {
  /// Returns the initial state. Messages that are sent here are in flight from the start.
  S start(Context<M> me);

  /// Handles a message. To refuse it, return [Context#ignore] or [Context#later].
  S receive(S state, Address from, M message, Context<M> me);

  /// Lists the steps that the actor can take of its own accord in this state (default: none).
  default void steps(S state, Steps<S, M> steps) {}

  /// Handles the expiry of a timer, which is then no longer set. An actor that sets timers must
  /// override this method.
  default S timeout(S state, String timer, Context<M> me) {
    throw new InvalidProtocolException(
        me.self() + " sets the timer " + timer, "override timeout() to handle it");
  }

  /// Returns the state after a [crash and restart][Actors#restarts]. Take the durable parts from
  /// `before`, the state at the crash. By default nothing is durable, and the actor starts afresh.
  default S restart(S before, Context<M> me) {
    return start(me);
  }

  /// The addresses that an actor knows: those of all actors.
  interface Directory {
    /// Returns the actor's own address.
    Address self();

    /// Returns the address with this name, such as `server` or `client2`.
    Address address(String name);

    /// Returns the members of the group with this name, in order.
    List<Address> group(String name);

    /// Returns the other members of the actor's own group.
    default List<Address> peers() {
      return group(self().group()).stream().filter(it -> !it.equals(self())).toList();
    }
  }

  /// The list of steps that an actor can take of its own accord.
  interface Steps<S, M> extends Directory {
    /// Adds a step that is eventually taken if it stays enabled.
    ///
    /// @param label the step's name: a string, an enum constant, or a record with parameters
    /// @param handler returns the next state
    void add(Object label, Function<Context<M>, S> handler);

    /// Adds a step that need never be taken, so that no liveness property can rely on it.
    void addOptional(Object label, Function<Context<M>, S> handler);
  }

  /// The effects that a handler can have, besides its new state.
  interface Context<M> extends Directory {
    /// Sends a message. An actor may send to itself.
    void send(Address to, M message);

    /// Sends a message to each of the given actors.
    default void broadcast(Collection<Address> to, M message) {
      to.stream().sorted().forEach(it -> send(it, message));
    }

    /// Sets a timer, unless it is set already. Timers have no duration: one that is set may expire
    /// at any moment.
    void setTimer(String name);

    /// Cancels a timer, if it is set.
    void cancelTimer(String name);

    /// Chooses one of `options`. Tern runs the handler once for each, so that every choice is
    /// explored. Without options, the step is not enabled. Fairness favours no option, except that
    /// an outcome that changes nothing does not count as taking the step.
    <T> T choose(Collection<T> options);

    /// Uses up one unit of a [budget][Actors#budget]. The step is then optional, and is disabled
    /// once the budget is empty. A step can spend only once.
    void spend(String budget);

    /// Passes a value to each [history variable][HistoryVariable#onRecord] that observes its type.
    /// It has no other effect, so a context that keeps no history ignores it.
    default void record(Object value) {}

    /// Records in the [history][Actors#linearizable] that this actor begins an operation.
    void invoke(Object operation);

    /// Records in the history that this actor's pending operation has returned `result`.
    void complete(Object result);

    /// Records that this actor's pending operation has surely had no effect, and never will. A
    /// context that keeps no history treats that like [#abandon].
    default void fail() {
      abandon();
    }

    /// Gives up on this actor's pending operation, if any. It may still take effect.
    void abandon();

    /// Ends the handler, and drops the message or timeout without any other change. Write `return
    /// me.ignore()`, before any effect.
    @SuppressWarnings("TypeParameterUnusedInFormals") // the method never returns
    <S> S ignore();

    /// Ends the handler without taking a step. The message stays in the network, where on an
    /// ordered network it blocks its sender's later messages; a timer stays set.
    @SuppressWarnings("TypeParameterUnusedInFormals") // the method never returns
    <S> S later();
  }
}
