package tern.page;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.kernel.cluster.Cluster;

/// Looks breadth first for a shortest way from a state to one where something holds.
final class Search {
  /// After how many states the caller hears how far it is.
  private static final int INTERVAL = 250;

  /// What came of it.
  ///
  /// @param found whether there is a way
  /// @param way its steps, none if there is none
  /// @param states how many states were found
  /// @param complete whether these are all that can be reached
  record Result(boolean found, List<Move> path, int states, boolean complete) {
    Result {
      path = List.copyOf(path);
    }
  }

  /// Hears how far a search is.
  @FunctionalInterface
  interface Progress {
    void update(int done, int found);
  }

  /// A state, and how it was reached.
  private record Reached(Cluster cluster, int before, @Nullable Move by) {}

  private final List<Reached> states = new ArrayList<>();

  private Search() {}

  /// @param limit how many states are looked at before the search gives up
  static Result find(
      Setting setting, Cluster start, Predicate<Cluster> goal, int limit, Progress progress) {
    return new Search().run(setting, start, goal, limit, progress);
  }

  private Result run(
      Setting setting, Cluster start, Predicate<Cluster> goal, int limit, Progress progress) {
    var seen = new HashSet<Cluster>();
    seen.add(start);
    states.add(new Reached(start, -1, null));
    for (int i = 0; i < states.size(); i++) {
      var cluster = states.get(i).cluster();
      if (goal.test(cluster)) {
        return new Result(true, path(i), states.size(), false);
      }
      if (i >= limit) {
        return new Result(false, List.of(), states.size(), false);
      }
      for (var move : setting.moves(cluster)) {
        if (seen.add(move.next())) {
          states.add(new Reached(move.next(), i, move));
        }
      }
      if (i % INTERVAL == INTERVAL - 1) {
        progress.update(i + 1, states.size());
      }
    }
    return new Result(false, List.of(), states.size(), true);
  }

  private List<Move> path(int end) {
    var path = new ArrayList<Move>();
    for (var at = states.get(end); at.by() != null; at = states.get(at.before())) {
      path.add(at.by());
    }
    Collections.reverse(path);
    return path;
  }
}
