package rpc;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import rpc.Rpc.Message;
import tern.harness.Actor;
import tern.harness.Address;
import tern.harness.Copy;

/// A solution of the assignment, with at most one mistake.
final class Solution {
  private Solution() {}

  enum Mistake {
    NONE,
    EXECUTES_EACH_COPY,
    EXECUTES_OLD_COPIES,
    IGNORES_COPIES,
    REPLIES_WITH_CURRENT_TEXT,
    ACCEPTS_ANY_REPLY,
    RETRIES_ONCE,
    GIVES_UP,
    RETRIES_WITH_THE_FIRST_WORD,
    CANCELS_ON_ANY_REPLY,
    ANSWERS_A_COPY_ONCE,
    FREES_ON_ANY_ACK
  }

  record Request(int number, String word) implements Message {}

  record Reply(int number, String result) implements Message {}

  /// Lets the server free the result of a call.
  record Ack(int number) implements Message {}

  record Waiting(List<String> results, Optional<Request> pending, int retries)
      implements Rpc.ClientState {}

  /// The server's state, with the number of each client's last call and the reply that it keeps.
  record Stored(String text, Map<Address, Integer> last, Map<Address, Reply> kept)
      implements Rpc.ServerState {}

  record SolvedClient(boolean acknowledges, Mistake mistake)
      implements Rpc.ClientHandlers<Waiting> {
    /// Creates a client without a mistake, for a caller that has another class loader.
    SolvedClient(boolean acknowledges) {
      this(acknowledges, Mistake.NONE);
    }

    @Override
    public Waiting start(Context<Message> me) {
      return new Waiting(List.of(), Optional.empty(), 0);
    }

    @Override
    public Waiting append(Waiting state, String word, Context<Message> me) {
      var request = new Request(state.results.size() + 1, word);
      me.send(me.address(Rpc.SERVER), request);
      me.setTimer(Rpc.RETRY);
      return new Waiting(state.results, Optional.of(request), 0);
    }

    @Override
    public Waiting timeout(Waiting state, String timer, Context<Message> me) {
      var request = state.pending.orElseThrow();
      if (mistake == Mistake.RETRIES_WITH_THE_FIRST_WORD && !state.results.isEmpty()) {
        request = new Request(request.number, state.results.getFirst());
      }
      me.send(me.address(Rpc.SERVER), request);
      if (mistake != Mistake.RETRIES_ONCE
          && !(mistake == Mistake.GIVES_UP && state.retries >= 99)) {
        me.setTimer(Rpc.RETRY);
      }
      return mistake == Mistake.GIVES_UP
          ? new Waiting(state.results, state.pending, state.retries + 1)
          : state;
    }

    @Override
    public Waiting receive(Waiting state, Address from, Message message, Context<Message> me) {
      var reply = (Reply) message;
      boolean awaited =
          state.pending.isPresent()
              && (state.pending.get().number == reply.number
                  || mistake == Mistake.ACCEPTS_ANY_REPLY);
      if (awaited || mistake == Mistake.CANCELS_ON_ANY_REPLY) {
        me.cancelTimer(Rpc.RETRY);
      }
      if (awaited && acknowledges) {
        me.send(from, new Ack(reply.number));
      }
      return awaited
          ? new Waiting(Copy.with(state.results, reply.result), Optional.empty(), 0)
          : state;
    }
  }

  record SolvedServer(Mistake mistake) implements Actor<Stored, Message> {
    SolvedServer() {
      this(Mistake.NONE);
    }

    @Override
    public Stored start(Context<Message> me) {
      return new Stored("", Map.of(), Map.of());
    }

    @Override
    public Stored receive(Stored state, Address from, Message message, Context<Message> me) {
      int last = state.last.getOrDefault(from, 0);
      if (message instanceof Ack(int number)) {
        return number == last || mistake == Mistake.FREES_ON_ANY_ACK ? free(state, from) : state;
      }
      var request = (Request) message;
      if (request.number > last
          || mistake == Mistake.EXECUTES_EACH_COPY
          || (request.number < last && mistake == Mistake.EXECUTES_OLD_COPIES)) {
        var reply = new Reply(request.number, state.text + request.word);
        me.send(from, reply);
        return new Stored(
            reply.result,
            Copy.with(state.last, from, request.number),
            Copy.with(state.kept, from, reply));
      }
      var kept = state.kept.get(from);
      if (request.number < last || kept == null || mistake == Mistake.IGNORES_COPIES) {
        return state;
      }
      me.send(
          from, mistake == Mistake.REPLIES_WITH_CURRENT_TEXT ? new Reply(last, state.text) : kept);
      return mistake == Mistake.ANSWERS_A_COPY_ONCE ? free(state, from) : state;
    }

    private static Stored free(Stored state, Address client) {
      return new Stored(state.text, state.last, Copy.without(state.kept, client));
    }
  }
}
