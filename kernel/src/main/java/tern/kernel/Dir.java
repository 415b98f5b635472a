package tern.kernel;

import java.util.Comparator;

/// The name of a dirfrag (a directory fragment), which is its path. Names sort as text, so a parent
/// comes before its descendants.
///
/// TLA+: a string of `Dirs`; the order is `Precedes`. Ceph: `dirfrag_t`.
///
/// @param path the path from the root, or the empty string for [#NONE]

public record Dir(String path) implements Comparable<Dir> {
  /// A placeholder for no dirfrag. TLA+: `NoDir`.
  public static final Dir NONE = new Dir("");

  /// The root directory. TLA+: `Root`.
  public static final Dir ROOT = new Dir("/");

  /// The natural order, for maps that may be large. It is faster than Vavr's default comparator,
  /// which calls through `Comparable` at every node.
  public static final Comparator<Dir> ORDER = Dir::compareTo;

  @Override
  public int compareTo(Dir other) {
    return path.compareTo(other.path);
  }

  @Override
  public String toString() {
    return path;
  }
}
