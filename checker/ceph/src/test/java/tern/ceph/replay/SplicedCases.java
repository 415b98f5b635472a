package tern.ceph.replay;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import tern.ceph.fuzz.LazyWalk;
import tern.ceph.replay.SplicedCase.Extent;
import tern.kernel.Event;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;
import tern.kernel.invariant.QuietInvariants;

/// Draws reached steps of one model after another, and splices their states. Not thread-safe.
final class SplicedCases {
  /// The number of cases for one model.
  private static final int BATCH = 250;

  /// Of each `ROUND` cases, one compares the enabled steps, and `PROPERTIES` the properties.
  private static final int ROUND = 50;

  private static final int PROPERTIES = 6;

  private static final int MAX_SPLICES = 12;
  private static final int MAX_SPLICES_FOR_PROPERTIES = 4;
  private static final int MAX_ATTEMPTS = 100;
  private static final int WALKS = 3;
  private static final int WALK_STEPS = 60;

  private final List<ReplayPath> stored;

  /// The number of cases so far for each action.
  private final Map<Class<?>, Integer> uses = new HashMap<>();

  private SplittableRandom random = new SplittableRandom(0);

  /// The cases of one try.
  record Batch(List<SplicedCase> cases) {}

  private record Reached(Cluster state, Event event) {}

  /// Gives a property as many tries as `-Dreplay.splices=CASES` or its tier asks for.
  static final class Tries implements AroundPropertyHook {
    @Override
    public PropertyExecutionResult aroundProperty(
        PropertyLifecycleContext context, PropertyExecutor property) {
      int cases = Integer.getInteger("replay.splices", Walks.Tries.EXHAUSTIVE ? 25_000 : 3_000);
      context.attributes().setTries(Math.ceilDiv(cases, BATCH));
      return property.execute();
    }
  }

  SplicedCases(List<ReplayPath> stored) {
    this.stored = stored;
  }

  Batch next(Random seeds) {
    random = new SplittableRandom(seeds.nextLong());
    var path = any(stored);
    var walked = path.model().enlarged(random);
    var steps = walk(walked, path.steps());
    if (steps.isEmpty()) {
      return next(seeds);
    }
    var model = random.nextBoolean() ? walked : withRandomRepairs(walked);
    var splicer = new Splicer(steps.stream().map(Reached::state).toList(), random);
    var byAction =
        steps.stream()
            .collect(groupingBy(it -> it.event().getClass(), LinkedHashMap::new, toList()));
    var quiet = steps.stream().filter(it -> QuietInvariants.isQuiet(it.state())).toList();
    var cases = new ArrayList<SplicedCase>();
    for (int i = 0; i < BATCH; i++) {
      var extent = extent(i % ROUND);
      // Many invariants apply only to a quiet state.
      boolean isQuiet = extent == Extent.PROPERTIES && !quiet.isEmpty() && random.nextBoolean();
      var step = any(isQuiet ? quiet : ofRareAction(List.copyOf(byAction.values())));
      cases.add(splice(new SplicedCase(model, step.state(), step.event(), extent), splicer));
    }
    return new Batch(cases);
  }

  private static Extent extent(int place) {
    if (place == 0) {
      return Extent.ENABLED_STEPS;
    }
    return place <= PROPERTIES ? Extent.PROPERTIES : Extent.STEP;
  }

  /// Continues a stored path at random, and then walks on from some of the states.
  private List<Reached> walk(ReplayModel model, List<Event> path) {
    var steps = new ArrayList<Reached>();
    for (int i = 0; i < WALKS; i++) {
      var start = steps.isEmpty() ? Cluster.initial(model.kernel()) : any(steps).state();
      var prefix = steps.isEmpty() ? path : List.<Event>of();
      var walk = new LazyWalk(model.kernel(), start, random.split());
      for (int n = 0; n < prefix.size() + WALK_STEPS && walk.isAlive(); n++) {
        var before = walk.state();
        Assumption.require(model.kernel(), before);
        if (n < prefix.size()
            ? walk.take(prefix.get(n))
            : (walk.takeAny() || walk.takeOptional())) {
          steps.add(new Reached(before, walk.events().getLast()));
        }
      }
    }
    return steps;
  }

  private ReplayModel withRandomRepairs(ReplayModel model) {
    var names = Vector.of(Repair.values()).filter(_ -> random.nextBoolean());
    return new ReplayModel(model.config().set(names.mkString("Repairs = {\"", "\",\"", "\"}")));
  }

  /// Draws three actions, and returns the steps of the one that has had the fewest cases.
  private List<Reached> ofRareAction(List<List<Reached>> byAction) {
    var rarest =
        Collections.min(
            List.of(any(byAction), any(byAction), any(byAction)),
            Comparator.comparing(it -> uses.getOrDefault(it.getFirst().event().getClass(), 0)));
    uses.merge(rarest.getFirst().event().getClass(), 1, Integer::sum);
    return rarest;
  }

  /// Adds some splices. Only the last may break an assumption, or disable the step, so that a
  /// single guard decides.
  private SplicedCase splice(SplicedCase start, Splicer splicer) {
    var current = start;
    int most = start.extent() == Extent.PROPERTIES ? MAX_SPLICES_FOR_PROPERTIES : MAX_SPLICES;
    for (int left = random.nextInt(most); left > 0; left--) {
      var next = spliceOnce(current, splicer);
      if (next.isWellFormed() && (start.extent() != Extent.STEP || isEnabled(next))) {
        current = next;
      }
    }
    return spliceOnce(current, splicer);
  }

  /// Adds a splice that changes something which the case's comparison can read.
  private static SplicedCase spliceOnce(SplicedCase before, Splicer splicer) {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      var after = before.with(splicer.near(before.event(), before.state()));
      if (!readBy(after).equals(readBy(before))) {
        return after;
      }
    }
    return before;
  }

  private static Object readBy(SplicedCase it) {
    var state = it.state();
    return switch (it.event()) {
      case Event _ when it.extent() != Extent.STEP -> state;
      case Event.AtRank at -> List.of(state.rank(at.r()), state.input(at));
      case Event.AtClient at -> List.of(state.clients().get(at.c()), state.calls().get(at.c()));
      case Event.AtMonitor _ -> List.of(state.monitor(), state.instances(), state.behind());
    };
  }

  private static boolean isEnabled(SplicedCase it) {
    try {
      return it.state().apply(it.model().kernel(), it.event())
              instanceof Cluster.Outcome.Happened(var next)
          && next.isAlive();
    } catch (RuntimeException _) {
      return false;
    }
  }

  private <T> T any(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
