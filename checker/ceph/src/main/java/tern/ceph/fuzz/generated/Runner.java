package tern.ceph.fuzz.generated;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import tern.ceph.fuzz.StepSource;
import tern.engine.reflect.HashMixer;
import tern.kernel.Assertion;
import tern.kernel.Effect;
import tern.kernel.Event;
import tern.kernel.Kernel;
import tern.kernel.Rank;
import tern.kernel.Transition;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.session.Client;

/// Runs one random walk of a large cluster: picks a [StepSource], then tries its events. A source
/// without an enabled event is set aside until its participant changes, so no step scans the whole
/// cluster. Not thread-safe.
final class Runner {
  /// The slowdown of a slow [StepSource], which takes steps `SLOW` times less often than a normal
  /// one. Each source is slow with a probability of 1 in `SLOW`, decided once for the whole walk.
  private static final int SLOW = 16;

  /// The weight of each [StepSource] in the random choice of a step. The [Workload], which supplies
  /// faults and external events, has the weight 1.
  private static final int SOURCE_WEIGHT = 2;

  private static final int MAX_FAILED_DRAWS = 10_000;

  private final Model model;
  private final Workload workload;
  private final SplittableRandom random;
  private final BiConsumer<Event, Assertion> aborts;

  /// The random value that decides which sources are slow in this walk.
  private final long salt;

  // The sources that may have an enabled event: a list to draw from, and the same as a set.
  private final List<StepSource> awake = new ArrayList<>();
  private final Set<StepSource> awakeSet = new HashSet<>();

  /// The sources without an enabled event, by rank. Sources that do not run at a rank are under
  /// [Rank#NONE].
  private final Map<Rank, Set<StepSource>> asleep = new HashMap<>();

  private Cluster cluster;

  /// Creates a walk that starts in the state `initial`. If a step would fail an assertion, the walk
  /// reports that step to `aborts` and does not take it.
  Runner(
      Model model,
      Workload workload,
      Cluster initial,
      SplittableRandom random,
      BiConsumer<Event, Assertion> aborts) {
    this.model = model;
    this.workload = workload;
    this.cluster = initial;
    this.random = random;
    this.aborts = aborts;
    this.salt = random.nextLong();
  }

  Cluster cluster() {
    return cluster;
  }

  /// Takes a random step and returns its event. Returns null if no enabled step is found.
  ///
  /// @param withWorkload whether the step may be a fault or an external event
  @Nullable Event step(boolean withWorkload) {
    var event = takeRandom(withWorkload);
    if (event == null) {
      wakeAll();
      event = takeRandom(/* withWorkload= */ false);
    }
    return event;
  }

  private @Nullable Event takeRandom(boolean withWorkload) {
    for (int failed = 0;
        !awake.isEmpty() || (withWorkload && failed < MAX_FAILED_DRAWS);
        failed++) {
      boolean external = withWorkload && random.nextInt(SOURCE_WEIGHT * awake.size() + 1) == 0;
      var event = external ? takeExternal() : takeFrom(random.nextInt(awake.size()));
      if (event != null) {
        return event;
      }
    }
    return null;
  }

  private @Nullable Event takeExternal() {
    var event = workload.draw(cluster, random);
    return event != null && take(event) ? event : null;
  }

  /// Takes a step of the awake source at index `place`. Returns null if the source skips its turn,
  /// or has no enabled event and falls asleep.
  private @Nullable Event takeFrom(int place) {
    var source = awake.get(place);
    boolean isSlow = HashMixer.mix(salt, source.hashCode()) % SLOW == 0;
    if (isSlow && random.nextInt(SLOW) != 0) {
      return null;
    }
    var events = source.events(cluster);
    int first = random.nextInt(Math.max(1, events.size()));
    for (int i = 0; i < events.size(); i++) {
      var event = events.get((first + i) % events.size());
      if (take(event)) {
        return event;
      }
    }
    removeAwake(place);
    // A source without events needs no record, because the step that gives it one wakes it.
    if (!events.isEmpty()) {
      var rank = source instanceof StepSource.AtRank at ? at.r() : Rank.NONE;
      asleep.computeIfAbsent(rank, _ -> new LinkedHashSet<>()).add(source);
    }
    return null;
  }

  /// Removes the awake source at index `place` in constant time, by moving the last one there.
  private void removeAwake(int place) {
    awakeSet.remove(awake.get(place));
    awake.set(place, awake.getLast());
    awake.removeLast();
  }

  /// Takes a step if it is enabled and fails no assertion, and returns whether it did.
  private boolean take(Event event) {
    if (event instanceof Event.AtRank at) {
      return cluster.affords(at) && takeAtRank(at);
    }
    if (!(cluster.applyAlive(model, event) instanceof Cluster.Outcome.Happened(var next))) {
      return false;
    }
    var assertion = next.assertionAt(event);
    if (assertion != null) {
      aborts.accept(event, assertion);
      return false;
    }
    var before = cluster;
    cluster = next;
    wakeAfter(event, before, next);
    return true;
  }

  /// Wakes the sources that a step of the monitor or of a client may have enabled.
  private void wakeAfter(Event event, Cluster before, Cluster next) {
    if (event instanceof Event.Listening at && isGone(before, at) == isGone(next, at)) {
      wake(new StepSource.Up(at.c(), at.r()));
      if (at instanceof Event.ClientHandleCaps) { // it may send to the migration's other rank
        wakeSessions(next, at.c());
      }
    } else {
      if (event instanceof Event.ClientUnmount(var c)) {
        wakeSessions(before, c);
      }
      wakeAll();
    }
  }

  /// Wakes the channels from a client to the ranks with which it has a session in `state`.
  private void wakeSessions(Cluster state, Client c) {
    state.clients().get(c).get().sessions().forEach((r, _) -> wake(new StepSource.Up(c, r)));
  }

  private static boolean isGone(Cluster cluster, Event.AtClient event) {
    return cluster.clients().get(event.c()).get().gone();
  }

  private boolean takeAtRank(Event.AtRank event) {
    var r = event.r();
    var m = cluster.mds().get(r).get();
    return switch (Kernel.step(model.rules(), m, event, cluster.input(event))) {
      case Transition.Disabled _ -> false;
      case Transition.Died(var assertion) -> {
        aborts.accept(event, assertion);
        yield false;
      }
      case Transition.Taken(var next, var effects) -> {
        cluster = cluster.after(event, next, effects);
        wake(new StepSource.Own(r));
        wakeAt(r);
        for (var effect : effects) {
          wake(sourceEnabledBy(r, effect));
        }
        yield true;
      }
    };
  }

  private static StepSource sourceEnabledBy(Rank from, Effect effect) {
    return switch (effect) {
      case Effect.Send(var to, _) -> new StepSource.Channel(from, to);
      case Effect.Say(var to, _) -> new StepSource.Down(to, from);
      case Effect.Ask _, Effect.LoseMail _ -> new StepSource.OfMonitor();
    };
  }

  private void wake(StepSource source) {
    if (awakeSet.add(source)) {
      awake.add(source);
    }
  }

  private void wakeAt(Rank r) {
    Objects.requireNonNullElse(asleep.remove(r), Set.<StepSource>of()).forEach(this::wake);
  }

  private void wakeAll() {
    wake(new StepSource.OfMonitor());
    wakeAt(Rank.NONE);
    cluster
        .mds()
        .forEach((r, _) -> {
          wake(new StepSource.Own(r));
          wake(new StepSource.Timeouts(r));
          if (model.bounds().blacklists() > 0) {
            wake(new StepSource.Blacklist(r));
          }
          wakeAt(r);
        });
  }
}
