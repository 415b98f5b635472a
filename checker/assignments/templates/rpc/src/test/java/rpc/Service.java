package rpc;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import rpc.Rpc.Message;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.World;

/// The server and its clients, with the faults and the rules. Every call of `client1` appends "a",
/// and every call of `client2` appends "b".
///
/// @param calls the number of calls of each client
/// @param retries the number of timeouts of all clients together
record Service(
    Rpc.ClientHandlers<?> client,
    Actor<? extends Rpc.ServerState, Message> server,
    int clients,
    int calls,
    int retries,
    int losses,
    int duplicates)
    implements ActorSystem<Message> {

  /// A client's state, with the number of calls that it has begun.
  record Calling<S extends Rpc.ClientState>(int calls, S state) {}

  /// A client that begins its next call once the last has its result.
  private record Caller<S extends Rpc.ClientState>(Rpc.ClientHandlers<S> client, int calls)
      implements Actor<Calling<S>, Message> {
    @Override
    public Calling<S> start(Context<Message> me) {
      return new Calling<>(0, client.start(me));
    }

    @Override
    public void steps(Calling<S> it, Steps<Calling<S>, Message> steps) {
      if (it.calls < calls && it.state.results().size() == it.calls) {
        var word = word(steps.self().index());
        steps.add("Append", me -> new Calling<>(it.calls + 1, client.append(it.state, word, me)));
      }
    }

    @Override
    public Calling<S> receive(Calling<S> it, Address from, Message message, Context<Message> me) {
      return new Calling<>(it.calls, client.receive(it.state, from, message, me));
    }

    @Override
    public Calling<S> timeout(Calling<S> it, String timer, Context<Message> me) {
      return new Calling<>(it.calls, client.timeout(it.state, timer, me));
    }
  }

  @Override
  public void define(Actors<Message> system) {
    system.add("client", clients, new Caller<>(client, calls));
    system.add(Rpc.SERVER, server);
    system.timeouts(Rpc.RETRY, retries).loses(losses).duplicates(duplicates);
    system.always("AtMostOnce", world -> executedTwice(world).isEmpty());
    system.always("RightResults", world -> wrongResult(world).isEmpty());
  }

  /// Explains the first rule that a state breaks.
  static Optional<String> explain(World<Message> world) {
    return executedTwice(world).or(() -> wrongResult(world));
  }

  static int calls(World<Message> world, int client) {
    return calling(world, client).calls;
  }

  static List<String> results(World<Message> world, int client) {
    return calling(world, client).state.results();
  }

  /// Returns the server's text just after each call of a client that it has executed.
  static List<String> executed(World<Message> world, int client) {
    var text = world.states(Rpc.ServerState.class).getFirst().text();
    return IntStream.rangeClosed(1, text.length())
        .mapToObj(end -> text.substring(0, end))
        .filter(it -> it.endsWith(word(client)))
        .toList();
  }

  private static Optional<String> executedTwice(World<Message> world) {
    return clients(world)
        .filter(it -> executed(world, it).size() > calls(world, it))
        .mapToObj(it ->
            "The server has appended \"%s\" more often than client%d has asked for it. A request may arrive more than once, and even after a later one."
                .formatted(word(it), it))
        .findFirst();
  }

  private static Optional<String> wrongResult(World<Message> world) {
    for (int client : clients(world).toArray()) {
      var results = results(world, client);
      var right = executed(world, client);
      for (int i = 0; i < results.size(); i++) {
        var has =
            "client%d has the result \"%s\" for call %d, ".formatted(client, results.get(i), i + 1);
        if (i >= right.size()) {
          return Optional.of(
              has
                  + "which the server has not executed. A reply may belong to an earlier call, and a new call may look like an earlier one or like another client's.");
        } else if (!results.get(i).equals(right.get(i))) {
          return Optional.of(
              has
                  + "but the text just after that call was \"%s\". Each reply must have the result of its own call, even if it is sent again or arrives late."
                      .formatted(right.get(i)));
        }
      }
    }
    return Optional.empty();
  }

  private static IntStream clients(World<Message> world) {
    return IntStream.rangeClosed(1, world.states(Calling.class).size());
  }

  private static Calling<?> calling(World<Message> world, int client) {
    return world.states(Calling.class).get(client - 1);
  }

  private static String word(int client) {
    return Character.toString('a' + client - 1);
  }
}
