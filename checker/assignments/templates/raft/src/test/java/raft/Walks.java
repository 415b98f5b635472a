package raft;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import raft.Raft.Message;
import tern.harness.ActorEvent;
import tern.harness.Fuzz;
import tern.harness.Schedule;
import tern.harness.World;

/// Random walks of a cluster under all faults. They check the rules in every state, and in some
/// states that the cluster can recover.
record Walks(Cluster cluster) {
  private static final String RECOVERS = "Recovers";

  /// Recovery is slow to check, so the walks check it in about one of so many states.
  private static final int STATES_PER_RECOVERY = 32;

  /// The time after which a handler that has not returned counts as hanging.
  private static final Duration MAX_TIME = Duration.ofMinutes(2);

  /// Requires that the cluster recovers from the end of a run, both if the messages in flight are
  /// lost and if they arrive.
  static void requireRecovery(Run run) {
    new Scenario(run).delayMessages().recover();
    new Scenario(run).recover();
  }

  /// Takes walks of so many steps in all, and fails with the shortest trace that it finds.
  void requireNoMistake(long seed, int steps) {
    var fuzz = fuzz(Walks::isInSample).seed(seed).events(steps).time(MAX_TIME).untilFirst();
    var result = fuzz.run();
    result.violations().values().stream().findFirst().map(this::shrunk).ifPresent(this::explain);
    result.requireHolds();
  }

  private Fuzz<World<Message>, ActorEvent> fuzz(Predicate<World<Message>> checksRecovery) {
    return Fuzz.of(cluster).always(RECOVERS, it -> !checksRecovery.test(it) || recovers(it));
  }

  /// Selects states by a hash that is the same in every run of the tests.
  private static boolean isInSample(World<Message> world) {
    var servers = world.states(Raft.State.class).stream();
    var numbers = servers.map(it -> Objects.hash(it.currentTerm(), it.log().size())).toList();
    return Math.floorMod(numbers.hashCode() + world.inFlight(), STATES_PER_RECOVERY) == 0;
  }

  private boolean recovers(World<Message> world) {
    try {
      requireRecovery(new Run.Quick(cluster, world, Optional.empty()));
      return true;
    } catch (AssertionError stalled) {
      return false;
    }
  }

  /// Shrinks a walk that does not recover once more, now that every state is checked.
  private Schedule<World<Message>, ActorEvent> shrunk(Schedule<World<Message>, ActorEvent> walk) {
    if (!walk.violated().contains(RECOVERS)) {
      return walk;
    }
    var fuzz = fuzz(world -> true);
    var earliest = fuzz.replay(walk.steps());
    return fuzz.sampler().shorter(earliest).limit(1).filter(it -> !it.holds()).findAny().orElse(earliest);
  }

  /// Repeats a walk as a story, which fails with an explanation.
  private void explain(Schedule<World<Message>, ActorEvent> walk) {
    var unlimited = Cluster.unlimited(cluster.server(), cluster.size());
    var story = new Scenario(Run.Checked.of(unlimited)).follow(walk.events());
    if (walk.violated().contains(RECOVERS)) {
      requireRecovery(story.run());
    }
    story.search(); // a handler throws in the next step
  }
}
