package tern.ceph.play;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.kernel.cluster.Cluster;

/// A breadth-first search for a shortest path from a state to any state that satisfies a goal.
public final class HintSearch {
  /// The most states that the page expands to find a hint, as in `tutor.js`.
  public static final int LIMIT = 20_000;

  /// The number of states that a search expands between two progress reports.
  private static final int INTERVAL = 250;

  /// The result of a search for a goal state.
  ///
  /// @param found whether the search reached a goal state
  /// @param path the steps that lead to the goal state; empty if none was reached
  /// @param states the number of distinct states that the search has seen
  /// @param complete whether the search has expanded every reachable state
  public record Result(boolean found, List<PlayStep> path, int states, boolean complete) {
    public Result {
      path = List.copyOf(path);
    }

    static Result reachedGoal(List<PlayStep> path, int states) {
      return new Result(/* found= */ true, path, states, /* complete= */ false);
    }

    static Result reachedLimit(int states) {
      return new Result(/* found= */ false, List.of(), states, /* complete= */ false);
    }

    static Result unreachable(int states) {
      return new Result(/* found= */ false, List.of(), states, /* complete= */ true);
    }
  }

  /// A callback for the progress of a search. It receives the number of states expanded so far
  /// (`done`) and the number of distinct states seen (`found`).
  @FunctionalInterface
  public interface Progress {
    void update(int done, int found);
  }

  /// A state that was found, with its predecessor and the step from there; both are null at the
  /// start.
  private record Reached(Cluster cluster, @Nullable Reached before, @Nullable PlayStep by) {}

  private HintSearch() {}

  /// Searches from `start` for a state that satisfies `goal`.
  ///
  /// @param limit the maximum number of states to expand
  public static Result find(
      PlayRules rules, Cluster start, Predicate<Cluster> goal, int limit, Progress progress) {
    var seen = new HashSet<>(List.of(start));
    var states = new ArrayList<>(List.of(new Reached(start, /* before= */ null, /* by= */ null)));
    for (int i = 0; i < states.size(); i++) {
      var cluster = states.get(i).cluster();
      if (goal.test(cluster)) {
        return Result.reachedGoal(pathTo(states.get(i)), states.size());
      }
      if (i >= limit) {
        return Result.reachedLimit(states.size());
      }
      for (var move : rules.moves(cluster)) {
        if (seen.add(move.next())) {
          states.add(new Reached(move.next(), states.get(i), move));
        }
      }
      if (i % INTERVAL == INTERVAL - 1) {
        progress.update(i + 1, states.size());
      }
    }
    return Result.unreachable(states.size());
  }

  private static List<PlayStep> pathTo(Reached end) {
    var path = new ArrayList<PlayStep>();
    for (Reached at = end; at != null && at.by() != null; at = at.before()) {
      path.add(at.by());
    }
    Collections.reverse(path);
    return path;
  }
}
