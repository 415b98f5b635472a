package tern.ceph.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tern.ceph.replay.ReplayPath.Kind;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Shortens the path of a [Mismatch], for as long as the same action or property differs.
final class PathShrinker {
  private PathShrinker() {}

  /// Returns the first difference between spec and kernel on a path.
  static Optional<Mismatch> mismatch(ReplayPath path) {
    try {
      var kind = path.kind() == Kind.STRICT ? Kind.LENIENT : path.kind();
      SideBySide.replay(path.with(path.steps(), kind));
      return Optional.empty();
    } catch (Mismatch found) {
      return Optional.of(found);
    }
  }

  /// Returns a mismatch from whose path no single step can be removed. Each pass begins at the end
  /// of the path, where TLC already knows the earlier steps.
  static Mismatch shrunk(Mismatch found) {
    var shortest = mismatch(found.path).orElse(found);
    int before;
    do {
      before = length(shortest);
      for (int i = before - 1; i >= 0; i = Math.min(i, length(shortest)) - 1) {
        shortest = without(shortest, i).orElse(shortest);
      }
    } while (length(shortest) < before);
    return shortest;
  }

  private static int length(Mismatch found) {
    return found.path.steps().size();
  }

  /// Removes one step, if the mismatch remains.
  private static Optional<Mismatch> without(Mismatch found, int index) {
    var path = found.path;
    var model = path.model().kernel();
    var steps = new ArrayList<>(path.steps());
    steps.remove(index);
    if (path.kind() == Kind.STEPS_ONLY
        && endsInKernel(model, path.steps())
        && !endsInKernel(model, steps)) {
      return Optional.empty(); // saves TLC most attempts
    }
    return mismatch(path.with(steps, path.kind()))
        .filter(it -> it.subject.equals(found.subject) && length(it) <= length(found));
  }

  /// Whether the kernel takes the last step, after those others that it does not refuse.
  private static boolean endsInKernel(Model model, List<Event> steps) {
    var state = Cluster.initial(model);
    boolean taken = false;
    try {
      for (var step : steps) {
        taken = false;
        if (state.apply(model, step) instanceof Cluster.Outcome.Happened(var next)) {
          state = next;
          taken = true;
        }
      }
      return taken;
    } catch (RuntimeException _) {
      return true;
    }
  }
}
