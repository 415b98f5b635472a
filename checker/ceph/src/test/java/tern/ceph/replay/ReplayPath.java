package tern.ceph.replay;

import java.util.List;
import java.util.SplittableRandom;
import tern.ceph.fuzz.LazyWalk;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;

/// A model and some steps from its initial state.
///
/// @param origin where the path comes from, such as a file and a line
record ReplayPath(String origin, ReplayModel model, List<Event> steps, Kind kind) {
  enum Kind {
    /// Every step must be enabled, and the last state is inspected: its successors and properties
    /// are compared.
    STRICT,
    /// A step that both sides refuse is skipped, and the last state is inspected.
    LENIENT,
    /// A step that both sides refuse is skipped, and only the steps are compared.
    STEPS_ONLY
  }

  ReplayPath {
    steps = List.copyOf(steps);
  }

  /// Returns a path without steps, on a [ReplayModel#random] model.
  static ReplayPath ofRandomModel(long seed) {
    return new ReplayPath("random model " + seed, ReplayModel.random(seed), List.of(), Kind.STRICT);
  }

  ReplayPath with(List<Event> otherSteps, Kind otherKind) {
    return new ReplayPath(origin, model, otherSteps, otherKind);
  }

  /// Returns the enabled steps of this path, followed by up to `length` random steps of the kernel.
  ReplayPath continued(long seed, int length) {
    var kernel = model.kernel();
    var walk = new LazyWalk(kernel, Cluster.initial(kernel), new SplittableRandom(seed));
    try {
      steps.forEach(walk::take);
      int end = walk.events().size() + length;
      boolean moves = true;
      while (moves && walk.isAlive() && walk.events().size() < end) {
        moves = walk.takeAny() || walk.takeOptional();
      }
    } catch (RuntimeException _) {
      // The inspection of the last state meets the kernel's exception again, and reports it.
    }
    return new ReplayPath(origin + ", continued at random", model, walk.events(), Kind.LENIENT);
  }

  @Override
  public String toString() {
    return origin;
  }
}
