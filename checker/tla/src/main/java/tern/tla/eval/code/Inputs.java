package tern.tla.eval.code;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The [Path]s on which a value depends. None lies within another, as `f[k]` lies within `f`.
@SuppressWarnings("ReferenceEquality") // equal paths are one object
public final class Inputs {
  static final Inputs NONE = new Inputs(List.of());

  final List<Path> paths;

  private Inputs(List<Path> paths) {
    this.paths = paths;
  }

  static Inputs only(Path path) {
    return new Inputs(List.of(path));
  }

  static Inputs of(Expr... exprs) {
    Inputs all = NONE;
    for (Expr expr : exprs) {
      all = all.and(expr.inputs());
    }
    return all;
  }

  public boolean isEmpty() {
    return paths.isEmpty();
  }

  public boolean hasVariable() {
    return variables() != 0;
  }

  /// Returns the variables in the paths, as a set of bits.
  public long variables() {
    return paths.stream().mapToLong(Inputs::variables).reduce(0, (some, more) -> some | more);
  }

  private static long variables(Expr expr) {
    return switch (expr) {
      case Path.Member it -> variables(it.parent) | variables(it.key);
      case Path.Variable it -> 1L << it.index;
      default -> 0;
    };
  }

  public boolean hasPrime() {
    for (Path path : paths) {
      if (path.isPrimed()) {
        return true;
      }
    }
    return false;
  }

  boolean areKeys() {
    for (Path path : paths) {
      if (!path.isKey()) {
        return false;
      }
    }
    return true;
  }

  boolean isSameAs(Inputs other) {
    return paths.size() == other.paths.size() && paths.containsAll(other.paths);
  }

  Inputs and(Inputs more) {
    if (isEmpty() || this == more) {
      return more;
    }
    Inputs all = this;
    for (Path path : more.paths) {
      all = all.with(path);
    }
    return all;
  }

  private Inputs with(Path added) {
    for (Path path : paths) {
      if (isWithin(added, path)) {
        return withKeysBetween(added, path);
      }
    }
    List<Path> kept = new ArrayList<>();
    List<Path> covered = new ArrayList<>();
    for (Path path : paths) {
      (isWithin(path, added) ? covered : kept).add(path);
    }
    kept.add(added);
    Inputs all = new Inputs(kept);
    for (Path path : covered) {
      all = all.withKeysBetween(path, added);
    }
    return all;
  }

  /// Adds the keys that lead from `outer` to `inner`. Where `f` stands for `f[k]`, `k` counts too.
  private Inputs withKeysBetween(Path inner, Path outer) {
    Inputs all = this;
    for (Path path = inner; path != outer; path = ((Path.Member) path).parent) {
      if (((Path.Member) path).key instanceof Path key) {
        all = all.with(key);
      }
    }
    return all;
  }

  private static boolean isWithin(Path inner, Path outer) {
    return inner == outer || (inner instanceof Path.Member it && isWithin(it.parent, outer));
  }

  /// Returns the inputs as they are seen from outside the binder of some names. There, `f[x]`
  /// depends on the whole of `f`.
  Inputs outside(List<? extends Path> names) {
    Inputs all = NONE;
    for (Path path : paths) {
      all = all.and(outside(path, names));
    }
    return all;
  }

  private static Inputs outside(Path path, List<? extends Path> names) {
    if (!mentions(path, names)) {
      return path.inputs();
    }
    return path instanceof Path.Member it
        ? outside(it.parent, names).and(it.key.inputs().outside(names))
        : NONE;
  }

  private static boolean mentions(Expr expr, List<? extends Path> names) {
    return expr instanceof Path.Member it
        ? mentions(it.parent, names) || mentions(it.key, names)
        : expr instanceof Path path && names.contains(path);
  }

  /// Replaces paths by their common parents, as far as that helps to have at most this many.
  Inputs coarsened(int most) {
    Inputs all = this;
    while (all.paths.size() > most) {
      Path parent = all.deepestCommonParent();
      if (parent == null) {
        break;
      }
      all = all.with(parent);
    }
    return all;
  }

  private @Nullable Path deepestCommonParent() {
    Path deepest = null;
    for (Path path : paths) {
      for (Path inner = path; inner instanceof Path.Member it; inner = it.parent) {
        if ((deepest == null || it.parent.cost() > deepest.cost()) && countWithin(it.parent) > 1) {
          deepest = it.parent;
        }
      }
    }
    return deepest;
  }

  private int countWithin(Path outer) {
    int count = 0;
    for (Path path : paths) {
      count += isWithin(path, outer) ? 1 : 0;
    }
    return count;
  }
}
