package rpc;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import rpc.Rpc.Message;
import tern.harness.ActorEvent;
import tern.harness.Stage;
import tern.harness.StageResult;
import tern.harness.StageResult.Outcome;
import tern.harness.World;

  /// A stage, with the ways to go on from it. Each method fails if its goal is out of reach.
  ///
  /// @param check a further test of each stage that the story reaches
  record Story(Stage<World<Message>, ActorEvent> stage, Consumer<Story> check) {
  static final Predicate<ActorEvent> TIMEOUTS = ActorEvent.Timeout.class::isInstance;
  private static final Predicate<ActorEvent> DELIVERIES = ActorEvent.Receive.class::isInstance;

  /// The time of one short search, after which a handler that has not returned counts as hanging.
  private static final Duration MAX_TIME = Duration.ofSeconds(10);

  static Story of(Service service, Consumer<Story> check) {
    return new Story(Stage.of(service).maxTime(MAX_TIME), check);
  }

  static Story of(Service service) {
    return of(service, story -> {});
  }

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
              "the network delivers messages until client%d has its result".formatted(client),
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
          "client1 waits for a result, but from here on no timeout makes it send anything, so it may wait forever. It must never give up: it needs its timer while a call is pending, and a timer is no longer set once it has expired.");
    }

    Story reach(
        String name, Predicate<ActorEvent> allowed, Predicate<World<Message>> goal, String why) {
      var result = checked(stage.search(name, allowed, goal));
      if (result.outcome() != Outcome.REACHED) {
        throw stage.failure(why);
      }
      var next = new Story(result.end(), check);
      check.accept(next);
      return next;
    }

    /// Takes the given steps, and checks the rules after each.
    Story follow(String name, List<ActorEvent> events) {
      var end = stage;
      for (var event : events) {
        var before = end.state();
        end = checked(end.search(name, event::equals, world -> !world.equals(before))).end();
      }
      checked(end.explore(name, event -> false)); // a handler may throw in the next step
      return new Story(end, check);
    }

  static StageResult<World<Message>, ActorEvent> checked(
      StageResult<World<Message>, ActorEvent> result) {
    if (result.outcome() == Outcome.VIOLATED) {
      throw result.failure(
          Service.explain(result.end().state())
              .or(() -> result.thrown().map(Story::explainException))
              .orElseThrow());
    }
    return result;
  }

  /// Names the lines of the student's code through which an exception has passed.
  private static String explainException(Throwable thrown) {
    return Stream.of(thrown.getStackTrace())
        .takeWhile(it -> !it.getClassName().startsWith("tern.checker."))
        .filter(it -> !it.getClassName().startsWith(Service.class.getName()))
        .filter(it -> it.getClassName().startsWith("rpc."))
        .limit(4)
        .map(it -> it.getFileName() + ":" + it.getLineNumber())
        .collect(joining(", called from ", "Your code throws an exception at ", "."));
  }
  }
