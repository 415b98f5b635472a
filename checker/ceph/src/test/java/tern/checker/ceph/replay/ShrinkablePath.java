package tern.checker.ceph.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;
import tern.checker.ceph.replay.ReplayPath.Kind;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;

/// A path that shrinks to shorter paths on which the same action or property differs.
///
/// @param kept the number of steps at the end that shrinking has already tried to remove; it tries
///   them again only after the others
record ShrinkablePath(ReplayPath value, int kept) implements Shrinkable<ReplayPath> {
  ShrinkablePath(ReplayPath value) {
    this(value, 0);
  }

  /// Counts an inspection as two steps, so that a path shrinks to the step that it has found.
  @Override
  public ShrinkingDistance distance() {
    return ShrinkingDistance.of(value.steps().size() + (value.kind() == Kind.STEPS_ONLY ? 0L : 2L));
  }

  @Override
  public Stream<Shrinkable<ReplayPath>> shrink() {
    return mismatch(value).stream().flatMap(found -> shorter(found).stream());
  }

  /// Returns the path up to its mismatch, or else that path without one of its steps.
  private Optional<Shrinkable<ReplayPath>> shorter(Mismatch found) {
    var cut = new ShrinkablePath(found.path);
    if (cut.distance().compareTo(distance()) < 0) {
      return Optional.of(cut);
    }
    int size = found.path.steps().size();
    return IntStream.range(0, size)
        .mapToObj(i -> without(found, (kept + i) % size))
        .flatMap(Optional::stream)
        .findFirst();
  }

  /// Removes the step that has `later` steps after it, if the mismatch remains.
  private Optional<Shrinkable<ReplayPath>> without(Mismatch found, int later) {
    var all = found.path.steps();
    var steps = new ArrayList<>(all);
    steps.remove(all.size() - 1 - later);
    if (endsInKernel(all) && !endsInKernel(steps) && found.path.kind() == Kind.STEPS_ONLY) {
      return Optional.empty(); // saves TLC most attempts
    }
    return mismatch(found.path.with(steps, found.path.kind()))
        .filter(it -> it.subject.equals(found.subject))
        .map(it -> new ShrinkablePath(it.path, later));
  }

  /// Whether the kernel takes the last step, after those others that it does not refuse.
  private boolean endsInKernel(List<Event> steps) {
    var model = value.model().kernel();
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

  /// Shrinks the path of a mismatch as jqwik would, and returns the mismatch that remains.
  static Mismatch shrunk(Mismatch found) {
    Shrinkable<ReplayPath> shortest = new ShrinkablePath(found.path);
    for (var next = Optional.of(shortest); next.isPresent(); next = shortest.shrink().findFirst()) {
      shortest = next.get();
    }
    return mismatch(shortest.value()).orElse(found);
  }
}
