package tern.ceph.refinement;

import io.vavr.collection.Vector;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import tern.ceph.refinement.AbstractSteps.Step;

/// Searches for the steps of `ManyMigrations` that lead to a state. One rank after another takes
/// its steps, and `Forget` does the rest. Its shortcuts can only make it miss a path.
final class StepSearch {
  private final AbstractState goal;

  private record Path(Vector<Step> steps, AbstractState end) {
    Path then(Step step) {
      return new Path(steps.append(step), step.to());
    }

    Path forgetting(AbstractState next) {
      return next.equals(end) ? this : then(new Step("Forget", end, next));
    }
  }

  private StepSearch(AbstractState goal) {
    this.goal = goal;
  }

  static Optional<Vector<Step>> between(AbstractState from, AbstractState to) {
    var search = new StepSearch(to);
    var path = Optional.of(new Path(Vector.empty(), from));
    for (int r : Vector.range(0, from.ranks().size())) {
      path = path.flatMap(it -> search.move(r, it));
    }
    return path.map(search::forget).filter(it -> it.end.equals(to)).map(Path::steps);
  }

  /// Extends a path by the fewest steps after which rank `r` needs only `Forget`.
  private Optional<Path> move(int r, Path start) {
    var seen = new HashSet<>(List.of(start.end));
    for (var queue = new ArrayDeque<>(List.of(start)); !queue.isEmpty(); ) {
      var path = queue.remove();
      if (hasArrived(r, path.end)) {
        return Optional.of(path);
      }
      useful(r, path.end).filter(it -> seen.add(it.to())).forEach(it -> queue.add(path.then(it)));
    }
    return Optional.empty();
  }

  private boolean hasArrived(int r, AbstractState state) {
    return forgotten(r, state.rank(r)).last().equals(goal.rank(r))
        && goal.msgs().forAll(m -> m.from() != r || state.msgs().contains(m));
  }

  /// Returns the steps that do not overshoot the goal. A resolve or a rejoin ack that the goal has
  /// is sent at once, and any other never.
  private Vector<Step> useful(int r, AbstractState state) {
    var steps = Vector.ofAll(AbstractSteps.of(state, r));
    var lacking = goal.msgs().removeAll(state.msgs());
    var wanted = steps.find(it -> isSend(it) && lacking.exists(it.to().msgs()::contains));
    return wanted.isDefined()
        ? wanted.toVector()
        : steps.filter(it -> !isSend(it) && isWithin(it, r));
  }

  private static boolean isSend(Step step) {
    return step.action().equals("SendResolve") || step.action().equals("SendRejoinAck");
  }

  /// Whether a step keeps the counters of rank `r` within those of the goal.
  private boolean isWithin(Step step, int r) {
    var rank = step.to().rank(r);
    var limit = goal.rank(r);
    return rank.inc() == limit.inc()
        ? rank.knows().zip(limit.knows()).forAll(it -> it._1 <= it._2)
        : rank.inc() < limit.inc() && !step.action().equals("Suspect");
  }

  /// Returns a rank's values before and after each step of `Forget` towards the goal.
  private Vector<AbstractRank> forgotten(int r, AbstractRank rank) {
    var next = AbstractSteps.forget(r, rank, goal.rank(r));
    return next.equals(rank) ? Vector.of(rank) : forgotten(r, next).prepend(rank);
  }

  private Path forget(Path start) {
    var path = start;
    for (int r = 0; r < goal.ranks().size(); r++) {
      for (var rank : forgotten(r, start.end.rank(r))) {
        path = path.forgetting(path.end.with(r, rank));
      }
    }
    return path.forgetting(
        new AbstractState(path.end.ranks(), path.end.msgs().retainAll(goal.msgs())));
  }
}
