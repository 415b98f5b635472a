package tern.runtime;

import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rules;

/// The creation, removal or renaming of a directory. The TLA+ spec has no such step, so these
/// changes are not model-checked.
///
/// @param from the old path, or [Dir#NONE] for a creation
/// @param to the new path, or [Dir#NONE] for a removal
public record TreeChange(Dir from, Dir to) {
  /// Returns the change that creates directory `d`. The new directory has the same authoritative
  /// rank as its parent.
  public static TreeChange make(Dir d) {
    return new TreeChange(Dir.NONE, d);
  }

  /// Returns the change that removes the empty directory `d`.
  public static TreeChange remove(Dir d) {
    return new TreeChange(d, Dir.NONE);
  }

  /// Whether this change creates a directory.
  public boolean makes() {
    return from.equals(Dir.NONE);
  }

  /// Whether this change removes a directory.
  public boolean removes() {
    return to.equals(Dir.NONE);
  }

  /// Whether this change renames or removes `d` or one of its ancestors.
  public boolean moves(Dir d) {
    return !makes() && (d.equals(from) || d.path().startsWith(from + "/"));
  }

  /// Returns the path of `d` after this rename, which is `d` itself if it is not affected.
  public Dir renamed(Dir d) {
    return moves(d) ? new Dir(to + d.path().substring(from.path().length())) : d;
  }

  /// Returns the parent directory of the new path, or [Dir#NONE] for a removal.
  public Dir target() {
    return removes()
        ? Dir.NONE
        : new Dir(to.path().substring(0, Math.max(1, to.path().lastIndexOf('/'))));
  }

  /// Returns the kernel's rules with this change applied to their tree.
  public Rules apply(Rules rules) {
    return TreeChanges.apply(this, rules);
  }

  /// Returns a rank's state with this change applied. Only the authoritative rank's state changes.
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
