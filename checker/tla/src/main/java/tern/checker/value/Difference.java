package tern.checker.value;

import org.jspecify.annotations.Nullable;

/// One difference between two values, such as `mds[1].exports["/a"].state: "FREEZING" vs
/// "PREPPING"`.
///
/// @param path the position of the difference, in TLA+ notation; empty if the values differ as a
///   whole
/// @param left the left value at that position, or null if it has none
/// @param right the right value at that position, or null if it has none
public record Difference(String path, @Nullable Value left, @Nullable Value right) {

  @Override
  public String toString() {
    return (path.isEmpty() ? "" : path + ": ") + text(left) + " vs " + text(right);
  }

  private static String text(@Nullable Value value) {
    return value == null ? "absent" : value.toString();
  }
}
