package tern.examples.shard;

import io.vavr.collection.List;
import tern.examples.shard.Message.Accept;
import tern.examples.shard.Message.Commit;
import tern.examples.shard.Message.Offer;

/// The kernel: one store's state, with a pure function for its messages. It knows nothing of Tern.
///
/// @param attempt the number of the last handover that the store has begun or accepted
record Store(Role role, int attempt, List<Integer> log) {
  enum Role {
    SERVING,
    FROZEN,
    EMPTY
  }

  /// The store's next state, and the messages that it sends.
  record Transition(Store store, List<Message> sends) {}

  /// Handles a message. TLA+: `Receive`.
  ///
  /// @param checksAttempt false for the bug of taking a late answer for the current one
  Transition receive(Message message, boolean checksAttempt) {
    return switch (message) {
      case Offer m when role == Role.EMPTY && m.attempt() > attempt ->
          new Store(role, m.attempt(), m.log()).send(new Accept(m.attempt()));
      case Accept m when role == Role.FROZEN && (m.attempt() == attempt || !checksAttempt) ->
          as(Role.EMPTY).send(new Commit());
      case Commit m -> as(Role.SERVING).send();
      default -> send();
    };
  }

  Transition freeze() {
    return new Store(Role.FROZEN, attempt + 1, log).send(new Offer(attempt + 1, log));
  }

  Store write(int value) {
    return new Store(role, attempt, log.append(value));
  }

  Store as(Role next) {
    return new Store(next, attempt, log);
  }

  Transition send(Message... messages) {
    return new Transition(this, List.of(messages));
  }
}
