package tern.checker.value;

import org.jspecify.annotations.Nullable;
import tern.engine.Internal;

/// One difference between two values, such as `mds[1].exports["/a"].state: "FREEZING" vs
/// "PREPPING"`.
///
/// @param path the position of the difference, in TLA+ notation; empty if the values differ as a
///   whole
/// @param left the left value at that position, or null if it has none
/// @param right the right value at that position, or null if it has none
public record Difference(String path, @Nullable Value left, @Nullable Value right) {
  /// The end of the path of a difference between two sets.
  static final String SET_SUFFIX = "{}";

  /// Whether two sets differ. Each side then holds the elements that only its set has.
  @Internal
  public boolean concernsSets() {
    return path.endsWith(SET_SUFFIX);
  }

  /// Returns the position of the two sets, if this difference [#concernsSets].
  @Internal
  public String pathOfSets() {
    return path.substring(0, path.length() - SET_SUFFIX.length());
  }

  @Override
  public String toString() {
    return (path.isEmpty() ? "" : path + ": ") + text(left) + " vs " + text(right);
  }

  private static String text(@Nullable Value value) {
    return value == null ? "absent" : value.toString();
  }
}
