package tern.engine.trace;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Describes the change of a list, such as `log gains 7 at position 3`, without the elements that
/// stay. Positions start at 1, as in TLA+.
public final class ListChanges {
  private ListChanges() {}

  /// Describes the differences between two elements at the same position.
  @FunctionalInterface
  public interface OfElements<T extends @Nullable Object> {
    List<String> between(String path, T before, T after);
  }

  /// Returns the lines for the elements that are replaced, and then one for those that the list
  /// gains or loses.
  public static <T extends @Nullable Object> List<String> between(
      String path,
      List<? extends T> before,
      List<? extends T> after,
      Function<T, String> text,
      OfElements<T> ofElements) {
    boolean grows = after.size() > before.size();
    List<T> shorter = new ArrayList<>(grows ? before : after);
    List<T> longer = new ArrayList<>(grows ? after : before);
    int extra = longer.size() - shorter.size();
    // The extra elements come before the longest common end that does not overlap a common start.
    int first = 0;
    while (first < shorter.size() && Objects.equals(shorter.get(first), longer.get(first))) {
      first++;
    }
    int end = shorter.size();
    while (end > first && Objects.equals(shorter.get(end - 1), longer.get(end - 1 + extra))) {
      end--;
    }
    var lines = new ArrayList<String>();
    for (int i = first; i < end; i++) {
      lines.addAll(ofElements.between(path + "[" + (i + 1) + "]", before.get(i), after.get(i)));
    }
    if (extra > 0) {
      var elements = longer.subList(end, end + extra).stream().map(text).collect(joining(", "));
      var place =
          extra == 1 ? "position " + (end + 1) : "positions " + (end + 1) + " to " + (end + extra);
      lines.add(
          (path + (grows ? " gains " : " loses ") + Differences.brief(elements) + " at " + place)
              .strip());
    }
    return lines;
  }
}
