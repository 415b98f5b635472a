package tern.lab.validate;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.function.ToIntFunction;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.Rules.Wish;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shape;

/// The model on which a [Recording] is followed.
final class RecordedModel {
  /// A budget that no recording uses up.
  private static final int UNLIMITED = 1 << 30;

  /// A limit on the size of exports that no tree reaches, since each directory has the size 1.
  private static final int MAX_EXPORT_SIZE = 1 << 20;

  private RecordedModel() {}

  /// Returns a model with unlimited budgets, in which rank 0 owns every directory that the logs
  /// name, and no rank is an export target.
  static Model of(Recording recording) {
    var tree = recording.tree;
    var parents =
        TreeSet.ofAll(tree.dirs())
            .foldLeft(TreeMap.of(Dir.ROOT, Dir.NONE), RecordedModel::withAncestors);
    var ranks = TreeSet.ofAll(recording.incarnations.stream().map(it -> it.rank).toList());
    var spans = Vector.ofAll(recording.spans);
    var exports =
        spans
            .flatMap(span ->
                Vector.ofAll(span.attempts())
                    .map(it -> new Wish(span.rank(), tree.dir(it.ino), it.peer)))
            .filter(it -> parents.containsKey(it.dir()))
            .filter(it -> ranks.contains(it.to()) && !it.to().equals(it.from()));
    var owners = TreeMap.of(Dir.ROOT, Rank.ROOT);
    TreeMap<Rank, TreeSet<Dir>> noReplicas =
        ranks.foldLeft(TreeMap.empty(), (all, r) -> all.put(r, TreeSet.empty()));
    var dirsWithCaps = TreeSet.ofAll(spans.flatMap(span -> span.flushes).map(tree::dir));
    var sizes = parents.mapValues(_ -> 1);
    var shape =
        Shape.plain(ranks.size(), parents, owners, noReplicas, TreeSet.ofAll(exports))
            .withCaps(dirsWithCaps.remove(Dir.NONE))
            .withUntargeted(TreeSet.ofAll(exports.map(it -> new Shape.Link(it.from(), it.to()))))
            .withSizing(new Shape.Sizing(sizes, MAX_EXPORT_SIZE, TreeSet.empty()));
    return Model.of(shape, budget(_ -> UNLIMITED), TreeSet.empty()).withReef(recording.isReef());
  }

  /// Returns the budget that a run has used, if `left` remains of the unlimited one.
  static Budget used(Budget left) {
    return budget(kind -> UNLIMITED - left.left(kind));
  }

  private static Budget budget(ToIntFunction<Budget.Kind> amount) {
    return Vector.of(Budget.Kind.values())
        .foldLeft(Budget.NONE, (all, kind) -> all.with(kind, amount.applyAsInt(kind)));
  }

  private static TreeMap<Dir, Dir> withAncestors(TreeMap<Dir, Dir> parents, Dir d) {
    if (parents.containsKey(d)) {
      return parents;
    }
    int slash = d.path().lastIndexOf('/');
    var parent = slash == 0 ? Dir.ROOT : new Dir(d.path().substring(0, slash));
    return withAncestors(parents.put(d, parent), parent);
  }
}
