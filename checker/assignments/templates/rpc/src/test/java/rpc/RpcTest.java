package rpc;

import java.util.function.Predicate;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import rpc.Rpc.Message;
import tern.harness.Actor;
import tern.harness.ActorEvent;
import tern.harness.Stage;
import tern.harness.StageResult;
import tern.harness.StageResult.Outcome;
import tern.harness.World;

/// The tests of the assignment, from the simplest to the hardest. In every state, they also check
/// the rules in [Service].
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RpcTest {
  private static final int CALLS = 3;
  private static final Predicate<ActorEvent> DELIVERIES = ActorEvent.Receive.class::isInstance;
  private static final Predicate<ActorEvent> TIMEOUTS = ActorEvent.Timeout.class::isInstance;

  Rpc.ClientHandlers<?> client() {
    return new Client();
  }

  Actor<? extends Rpc.ServerState, Message> server() {
    return new Server();
  }

  @Test
  @Order(1)
  void completesACall() {
    start().call(1).complete(1);
  }

  @Test
  @Order(2)
  void completesEqualCallsOfTwoClients() {
    start().call(1).complete(1).call(2).complete(2).call(1).complete(1).call(2).complete(2);
  }

  @Test
  @Order(3)
  void makesUpForLostRequests() {
    var story = start();
    for (int call = 0; call < CALLS; call++) {
      story = story.call(1).loseAll().retry().loseAll().retry().complete(1);
    }
  }

  @Test
  @Order(4)
  void makesUpForLostReplies() {
    var story = start().call(1).execute(1).loseAll().retry().complete(1);
    story.call(1).execute(1).loseAll().call(2).complete(2).retry().complete(1);
  }

  @Test
  @Order(5)
  void keepsRetryingAfterALateReply() {
    var story = start().call(1).retry().deliverAllTo(Rpc.SERVER).complete(1).call(1);
    story.deliverAllTo("client").loseAll().retry().complete(1);
  }

  @Test
  @Order(6)
  void fallsSilentAfterItsCalls() {
    var done = start().call(1).complete(1).loseAll().stage;
    var result = checked(done.search("timers expire", TIMEOUTS, world -> world.inFlight() > 0));
    if (result.outcome() == Outcome.REACHED) {
      throw result.end().failure("client1 has no pending call, but sends a message on a timeout.");
    }
  }

  @Test
  @Order(7)
  void toleratesLateAndDuplicateMessages() {
    searchAll(new Service(client(), server(), 1, CALLS, 2, 0, 1));
  }

  @Test
  @Order(8)
  void keepsClientsApart() {
    searchAll(new Service(client(), server(), 2, 2, 2, 0, 0));
  }

  private Story start() {
    return new Story(Stage.of(new Service(client(), server(), 2, CALLS, 20, 20, 0)));
  }

  private static void searchAll(Service service) {
    checked(Stage.of(service).explore("calls, timeouts and messages in any order", it -> true));
  }

  private static StageResult<World<Message>, ActorEvent> checked(
      StageResult<World<Message>, ActorEvent> result) {
    if (result.outcome() == Outcome.VIOLATED) {
      throw result.failure(
          Service.explain(result.end().state()).orElse("Your code throws an exception."));
    }
    return result;
  }

  /// A stage, with the ways to go on from it. Each method fails if its goal is out of reach.
  private record Story(Stage<World<Message>, ActorEvent> stage) {
    Story call(int client) {
      int before = Service.calls(stage.state(), client);
      return reach(
          "client%d begins a call".formatted(client),
          it -> it instanceof ActorEvent.Own && it.actor().index() == client,
          world -> Service.calls(world, client) > before,
          "client%d refuses to begin a call.".formatted(client));
    }

    Story execute(int client) {
      return reach(
          "the server executes the call of client%d".formatted(client),
          DELIVERIES,
          world -> Service.executed(world, client).size() == Service.calls(world, client),
          "The server does not execute the call of client%d, even if every message from here on arrives. The client must send a request, and the server must execute each new call, although it may look like an earlier one or like another client's."
              .formatted(client));
    }

    Story complete(int client) {
      return execute(client)
          .reach(
              "client%d gets its result".formatted(client),
              DELIVERIES,
              world -> Service.results(world, client).size() == Service.calls(world, client),
              "client%d gets no result, even if every message from here on arrives. The server must answer, also to a request that it has executed before, and the client must add the result to results()."
                  .formatted(client));
    }

    Story deliverAllTo(String group) {
      return reach(
          "the %s receives its messages".formatted(group),
          DELIVERIES.and(it -> it.actor().group().equals(group)),
          world -> world.messages().stream().noneMatch(it -> it.to().group().equals(group)),
          "The %s must accept each message, if only to ignore it.".formatted(group));
    }

    Story loseAll() {
      return reach(
          "the network loses all messages",
          it -> it instanceof ActorEvent.Lose,
          world -> world.inFlight() == 0,
          "A call needs far fewer messages than are in flight here.");
    }

    Story retry() {
      int before = stage.state().inFlight();
      return reach(
          "the timer expires",
          TIMEOUTS,
          world -> world.inFlight() > before,
          "client1 waits for a result, but no timeout makes it send anything, so it may wait forever. It needs its timer while a call is pending, and a timer is no longer set once it has expired.");
    }

    Story reach(
        String name, Predicate<ActorEvent> allowed, Predicate<World<Message>> goal, String why) {
      var result = checked(stage.search(name, allowed, goal));
      if (result.outcome() != Outcome.REACHED) {
        throw stage.failure(why);
      }
      return new Story(result.end());
    }
  }
}
