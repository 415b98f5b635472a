package tern.tla.eval.code;

import java.util.ArrayList;
import java.util.List;

/// The route that a search has taken to each of its steps. A route has an entry for each fork: the
/// number of the element that an `\E` has bound, or a negative number for any other alternative.
public final class Routes {
  private final List<Integer> current = new ArrayList<>();
  private final List<List<Integer>> found = new ArrayList<>();

  /// Returns the route to one of the [Successors].
  public List<Integer> of(int step) {
    return found.get(step);
  }

  /// Runs the alternative with this index.
  boolean takeAlternative(int index, Step step, Env env) {
    return take(-1 - index, step, env);
  }

  boolean take(int entry, Step step, Env env) {
    current.add(entry);
    boolean isFound = step.run(env);
    current.removeLast();
    return isFound;
  }

  void endInStep() {
    found.add(List.copyOf(current));
  }
}
