package tern.kernel.journal;

import io.vavr.collection.List;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.cache.Tree;

/// Replays journal entries to find the dirfrags that a rank owns.
///
/// TLA+: module `Journal`. Ceph: `LogEvent::replay` of each entry.
public final class Replay {
  /// A rank's ownership of a dirfrag according to its journal. There is no constant for a dirfrag
  /// of another rank; such a dirfrag is simply not recorded.
  public enum Standing {
    /// The rank owns the dirfrag.
    OWNED,
    /// The dirfrag is in an import that has not ended, so either this rank or the exporter owns it.
    AMBIGUOUS;

    @Override
    public String toString() {
      return switch (this) {
        case OWNED -> "owned";
        case AMBIGUOUS -> "ambiguous";
      };
    }
  }

  private Replay() {}

  /// Returns the result of replaying one more entry. After a failed assertion the result no longer
  /// changes. TLA+: `Replay`.
  public static Durable replay(Tree tree, Durable durable, Entry entry) {
    return durable.error() == null ? next(tree, durable, entry) : durable;
  }

  private static Durable next(Tree tree, Durable durable, Entry entry) {
    return switch (entry) {
      case Entry.EImportStart(var dir, var bounds, _, _) ->
          start(durable, dir, covered(tree, dir, bounds));
      case Entry.EImportFinish(var dir, var bounds, var success) ->
          finish(durable, dir, covered(tree, dir, bounds), success);
      case Entry.EExport(var dir, var bounds) ->
          durable.with(without(tree, durable.standing(), dir, bounds), durable.imports());
      case Entry.ESubtreeMap map -> verify(durable, map);
      case Entry.ExportGo _, Entry.ESession _, Entry.ESessions _, Entry.ERejoinSessions _ ->
          durable;
    };
  }

  /// Replays the start of an import, which makes the ownership of the dirfrags in `covered`
  /// ambiguous. Fails an assertion if an import of `base` has already started. Ceph:
  /// `EImportStart::replay`.
  private static Durable start(Durable durable, Dir base, List<Dir> covered) {
    return durable.imports().contains(base)
        ? durable.failed(Assertion.EImportStartReplay)
        : durable.with(
            set(durable.standing(), covered, Standing.AMBIGUOUS), durable.imports().add(base));
  }

  /// Replays the end of an import: the rank owns the dirfrags in `covered` if it succeeded, and
  /// loses them otherwise. Fails an assertion if no import of `base` has started. Ceph:
  /// `EImportFinish::replay`.
  private static Durable finish(Durable durable, Dir base, List<Dir> covered, boolean success) {
    var standing = durable.standing();
    return durable.imports().contains(base)
        ? durable.with(
            success ? set(standing, covered, Standing.OWNED) : standing.removeAll(covered),
            durable.imports().remove(base))
        : durable.failed(Assertion.EImportFinishReplay);
  }

  /// Checks that a journalled subtree map agrees with the result of the replay so far. Every
  /// subtree map except the first in the journal must agree. Ceph: `ESubtreeMap::replay`.
  private static Durable verify(Durable durable, Entry.ESubtreeMap map) {
    return durable.standing().equals(map.dirs()) && durable.imports().equals(map.imports())
        ? durable
        : durable.failed(Assertion.ESubtreeMapReplay);
  }

  /// Returns the result that replay would have if all submitted entries were durable. TLA+:
  /// `Replayed`.
  public static Durable replayed(Tree tree, Mds m) {
    return m.journal().foldLeft(m.durably(), (durable, entry) -> replay(tree, durable, entry));
  }

  /// Removes an exported subtree from `durable`. If the subtree is at least half of the tree, the
  /// result is built from the remaining dirfrags instead, which is faster.
  private static TreeMap<Dir, Standing> without(
      Tree tree, TreeMap<Dir, Standing> durable, Dir dir, TreeSet<Dir> bounds) {
    var gone = covered(tree, dir, bounds);
    if (2 * gone.size() < tree.parent().size()) {
      return durable.removeAll(gone);
    }
    var others =
        bounds.foldLeft(
            covered(tree, Dir.ROOT, TreeSet.of(dir)),
            (all, b) -> cover(all, tree, b, TreeSet.of(dir).remove(b)));
    return others
        .filter(durable::containsKey)
        .foldLeft(TreeMap.empty(Dir.ORDER), (all, d) -> all.put(d, durable.get(d).get()));
  }

  private static TreeMap<Dir, Standing> set(
      TreeMap<Dir, Standing> durable, List<Dir> dirs, Standing standing) {
    return dirs.foldLeft(durable, (map, d) -> map.put(d, standing));
  }

  private static List<Dir> covered(Tree tree, Dir dir, TreeSet<Dir> bounds) {
    return cover(List.empty(), tree, dir, bounds);
  }

  private static List<Dir> cover(List<Dir> found, Tree tree, Dir dir, TreeSet<Dir> bounds) {
    return bounds.contains(dir)
        ? found
        : tree.childrenOf(dir)
            .foldLeft(found.prepend(dir), (all, child) -> cover(all, tree, child, bounds));
  }
}
