package tern.runtime;

import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rules;

/// A directory is made, removed or renamed. The spec has no such step.
///
/// @param from the directory that goes, or [Dir#NONE]
/// @param to the directory that comes, or [Dir#NONE]
public record TreeChange(Dir from, Dir to) {
  /// A new directory, which the owner of its parent owns.
  public static TreeChange make(Dir d) {
    return new TreeChange(Dir.NONE, d);
  }

  /// An empty directory goes.
  public static TreeChange remove(Dir d) {
    return new TreeChange(d, Dir.NONE);
  }

  /// Whether it makes a directory.
  public boolean makes() {
    return from.equals(Dir.NONE);
  }

  /// Whether it removes one.
  public boolean removes() {
    return to.equals(Dir.NONE);
  }

  /// Whether a directory loses its name.
  public boolean moves(Dir d) {
    return !makes() && (d.equals(from) || d.path().startsWith(from + "/"));
  }

  /// The name of a directory after a rename.
  public Dir renamed(Dir d) {
    return moves(d) ? new Dir(to + d.path().substring(from.path().length())) : d;
  }

  /// The directory in which the new name is.
  public Dir target() {
    return removes()
        ? Dir.NONE
        : new Dir(to.path().substring(0, Math.max(1, to.path().lastIndexOf('/'))));
  }

  /// The rules after it.
  public Rules apply(Rules rules) {
    return TreeChanges.apply(this, rules);
  }

  /// A rank after it.
  public Mds apply(Mds m) {
    return TreeChanges.apply(this, m);
  }

  @Override
  public String toString() {
    if (makes()) {
      return "mkdir " + to;
    }
    return removes() ? "rmdir " + from : "rename " + from + " " + to;
  }
}
