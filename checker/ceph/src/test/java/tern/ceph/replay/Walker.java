package tern.ceph.replay;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import tern.ceph.fuzz.LazyWalk;
import tern.ceph.replay.ReplayPath.Kind;
import tern.ceph.replay.Walks.NewStep;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;

/// Walks the kernel alone, and picks the steps that are new since its first walk. Not thread-safe.
final class Walker {
  /// The most steps of a walk that continues a stored path.
  private static final int MAX_CONTINUATION = 100;

  private final List<ReplayPath> stored;
  private final Novelty novelty = new Novelty();

  Walker(List<ReplayPath> stored) {
    this.stored = stored;
  }

  /// Walks a random model, or continues a stored path with larger budgets.
  Walks next(Random seeds) {
    while (true) {
      var random = new SplittableRandom(seeds.nextLong());
      var start =
          random.nextInt(3) == 0 ? ReplayPath.ofRandomModel(random.nextLong()) : cut(random);
      var walks = new Try(start, random);
      if (walks.takeAll()) {
        return new Walks(walks.newSteps);
      }
    }
  }

  /// Draws a stored path, and cuts it in its second half.
  private ReplayPath cut(SplittableRandom random) {
    var path = stored.get(random.nextInt(stored.size()));
    int length = path.steps().size();
    return new ReplayPath(
        path.origin() + ", continued at random with larger budgets",
        path.model().enlarged(random),
        path.steps().subList(0, random.nextInt(length / 2, length + 1)),
        Kind.LENIENT);
  }

  /// The walks from one start.
  private final class Try {
    final List<NewStep> newSteps = new ArrayList<>();
    private final ReplayPath start;
    private final SplittableRandom random;

    /// The steps from the initial state to that of the current walk.
    private Vector<Event> events;

    private int left = Walks.STEPS;

    Try(ReplayPath start, SplittableRandom random) {
      this.start = start;
      this.random = random;
      this.events = Vector.ofAll(start.steps());
    }

    /// Takes all steps of the try. Returns false instead if the start allows none.
    boolean takeAll() {
      var model = start.model().kernel();
      var prefix = new LazyWalk(model, Cluster.initial(model), random);
      try {
        start.steps().forEach(prefix::take);
        var facts = novelty.factsOf(prefix.state());
        do {
          events = Vector.ofAll(prefix.events());
          walk(new LazyWalk(model, prefix.state(), random.split()), facts);
        } while (left > 0 && left < Walks.STEPS);
      } catch (RuntimeException e) {
        SideBySide.replay(
            start.with(events.asJava(), Kind.LENIENT)); // meets it again, as a mismatch
        throw e;
      }
      if (!newSteps.isEmpty()) {
        int i = random.nextInt(newSteps.size());
        newSteps.set(i, newSteps.get(i).toInspect());
      }
      return left == 0;
    }

    private void walk(LazyWalk walk, Facts first) {
      var model = start.model().kernel();
      int end = start.steps().isEmpty() ? 0 : Math.max(0, left - MAX_CONTINUATION);
      var facts = first;
      var before = walk.state();
      boolean hasMoved = walk.takeAny() || walk.takeOptional();
      while (hasMoved) {
        var earlier = events;
        var event = walk.events().getLast();
        var after = walk.state();
        Assumption.require(model, after);
        var next = facts.after(after);
        events = events.append(event);
        left--;
        boolean goesOn = left > end && walk.isAlive();
        boolean isAtRest = goesOn && !walk.takeAny();
        hasMoved = isAtRest ? walk.takeOptional() : goesOn;
        // Many invariants apply only at rest.
        boolean inspected = isAtRest && novelty.addRest(model, next);
        if (novelty.addStep(model, event, facts, next) || inspected) {
          var path = start.with(earlier.asJava(), Kind.STRICT);
          newSteps.add(new NewStep(path, before, event, inspected));
        }
        facts = next;
        before = after;
      }
    }
  }
}
