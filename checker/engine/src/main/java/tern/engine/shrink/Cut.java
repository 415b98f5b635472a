package tern.engine.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/// A run of consecutive steps that a shrinker tries to remove, as in delta debugging (Zeller and
/// Hildebrandt). It includes the index `from` and excludes `to`.
public record Cut(int from, int to) {
  /// Returns a copy of `steps` without this run.
  public <T> List<T> apply(List<T> steps) {
    var rest = new ArrayList<>(steps);
    rest.subList(from, to).clear();
    return rest;
  }

  /// Offers cuts of `longest` steps, from the end of a trace to its start, then cuts of half as
  /// many, and so on down to single steps.
  ///
  /// @param length returns the current length of the trace, which `attempt` may shorten
  public static void offer(int longest, IntSupplier length, Consumer<Cut> attempt) {
    for (int size = longest; size > 0; size /= 2) {
      sweep(size, length, attempt);
    }
  }

  /// [Offers][#offer] ever shorter cuts, until no single step can be removed.
  public static void minimise(IntSupplier length, Consumer<Cut> attempt) {
    for (int size = length.getAsInt() / 2; size > 1; size /= 2) {
      sweep(size, length, attempt);
    }
    while (sweep(1, length, attempt)) {
      // Removing one step may make another removable.
    }
  }

  /// Offers the cuts of one size, and returns whether the trace has become shorter.
  private static boolean sweep(int size, IntSupplier length, Consumer<Cut> attempt) {
    int before = length.getAsInt();
    for (int end = before; end > 0; end = Math.min(end - size, length.getAsInt())) {
      attempt.accept(new Cut(Math.max(0, end - size), end));
    }
    return length.getAsInt() < before;
  }
}
