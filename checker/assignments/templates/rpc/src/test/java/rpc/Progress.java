package rpc;

import java.util.function.Function;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import rpc.Rpc.Message;
import tern.checker.engine.Step;
import tern.harness.ActorEvent;
import tern.harness.ActorSteps;
import tern.harness.Address;
import tern.harness.Fuzz;
import tern.harness.World;

/// Tests requirements 3 and 4 of the task in any state, by letting the faults end there.
record Progress(Service service) {
  /// The timeouts of each client within which its call must complete.
  private static final int MAX_TIMEOUTS = 100;

  private static final int TIMEOUTS_SHOWN = 2;
  private static final int MAX_DELIVERIES = 1_000;

  /// The time after which a handler that has not returned counts as hanging.
  private static final Duration MAX_TIME = Duration.ofMinutes(1);

  /// Steps that show that a requirement is broken.
  private record Failure(List<ActorEvent> steps, String explanation) {}

  /// Takes random walks of so many steps in all, and checks the rules and progress in each state.
  void requireOnWalks(long seed, int steps) {
    var fuzz = Fuzz.of(service).always("Progress", world -> failureFrom(world).isEmpty());
    var result = fuzz.seed(seed).events(steps).time(MAX_TIME).untilFirst().run();
    for (var walk : result.violations().values()) {
      Story.of(service).follow("random steps", walk.events()); // explains a broken rule
      failureFrom(walk.states().getLast()).ifPresent(it -> explain(walk.events(), it));
    }
    result.requireHolds();
  }

  /// Requires progress from the end of a story, even after many more losses.
  void require(Story story) {
    var world = story.stage().state();
    var events = story.stage().path().steps().stream().map(Step::event).toList();
    failureFrom(world)
        .or(() -> attempt(world, run -> run.loseReplies().withoutFaults()))
        .ifPresent(it -> explain(events, it));
  }

  private void explain(List<ActorEvent> earlier, Failure failure) {
    var story = Story.of(service.withoutLimits()).follow("earlier steps", earlier);
    throw story.follow("the faults end", failure.steps).stage().failure(failure.explanation);
  }

  private Optional<Failure> failureFrom(World<Message> world) {
    return attempt(world, Run::idleTimeouts)
        .or(() -> attempt(world, Run::withoutFaults))
        .or(() -> attempt(world, run -> run.loseAll().withoutFaults()));
  }

  private Optional<Failure> attempt(World<Message> world, Function<Run, Optional<Failure>> test) {
    var run = new Run(world);
    try {
      return test.apply(run);
    } catch (RuntimeException | Error e) {
      return run.failure(e.toString()); // the story of these steps meets it again, and explains it
    }
  }

  /// A run from a state. It only calls the handlers, which is much faster than a search.
  private final class Run {
    private final List<ActorEvent> steps = new ArrayList<>();
    private World<Message> world;
    private boolean hasLost;

    Run(World<Message> start) {
      world = start;
      hasLost = start.left("losses") < service.losses();
    }

    /// Lets the server answer many requests, and loses each answer. It stops early if the server
    /// has stopped answering.
    Run loseReplies() {
      for (int i = 0; i < MAX_TIMEOUTS; i++) {
        loseAll();
        clients().filter(this::isWaiting).forEach(this::timeout);
        int requests = world.inFlight();
        deliverOnce();
        if (requests > 0 && world.inFlight() == 0) {
          break;
        }
      }
      return loseAll();
    }

    Run loseAll() {
      for (var it : world.messages()) {
        hasLost |= take(new ActorEvent.Lose(it.to(), it.from(), it.message()));
      }
      return this;
    }

    Optional<Failure> idleTimeouts() {
      for (int client : clients().filter(it -> !isWaiting(it)).toArray()) {
        int before = world.inFlight();
        if (timeout(client) && world.inFlight() > before) {
          return failure(
              "client%d has no pending call, but sends a message on a timeout.".formatted(client));
        }
      }
      return Optional.empty();
    }

    /// Delivers every message, and lets timers expire only while none is left.
    Optional<Failure> withoutFaults() {
      int shown = 0;
      for (int timeouts = 0; ; timeouts++) {
        deliverAll();
        var waiting = clients().filter(this::isWaiting).boxed().toList();
        if (waiting.isEmpty()) {
          return Optional.empty();
        }
        if (!hasLost) {
          return failure(
              "No message is lost, but client%d gets no result without a timeout. The server must answer each new call, and the client must accept that answer."
                  .formatted(waiting.getFirst()));
        }
        shown = timeouts <= TIMEOUTS_SHOWN ? steps.size() : shown;
        if (timeouts == MAX_TIMEOUTS) {
          steps.subList(shown, steps.size()).clear();
          return failure(
              "client%d gets no result, although the network loses nothing more. It needs its timer while a call is pending, and the server must answer a request again as long as the client may lack the result."
                  .formatted(waiting.getFirst()));
        }
        waiting.forEach(this::timeout);
      }
    }

    /// Lets each message in flight arrive before those that it causes, until no client waits.
    private void deliverAll() {
      int limit = steps.size() + MAX_DELIVERIES;
      int before = -1;
      while (steps.size() > before && steps.size() < limit && clients().anyMatch(this::isWaiting)) {
        before = steps.size();
        deliverOnce();
      }
    }

    private void deliverOnce() {
      for (var it : world.messages()) {
        take(new ActorEvent.Receive(it.to(), it.from(), it.message()));
      }
    }

    private boolean timeout(int client) {
      return take(new ActorEvent.Timeout(new Address("client", client, client - 1), Rpc.RETRY));
    }

    /// Takes a step, and returns whether it was possible.
    private boolean take(ActorEvent event) {
      steps.add(event);
      var next = ActorSteps.after(service, world, event);
      next.ifPresentOrElse(it -> world = it, steps::removeLast);
      return next.isPresent();
    }

    private IntStream clients() {
      return IntStream.rangeClosed(1, service.clients());
    }

    private boolean isWaiting(int client) {
      return Service.results(world, client).size() < Service.calls(world, client);
    }

    Optional<Failure> failure(String explanation) {
      return Optional.of(new Failure(List.copyOf(steps), explanation));
    }
  }
}
