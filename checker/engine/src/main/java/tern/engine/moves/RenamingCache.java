package tern.engine.moves;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.engine.store.PagedArray;
import tern.engine.store.PairMemo;
import tern.engine.store.SlowPath;
import tern.engine.system.CurrentViolations;
import tern.engine.system.NodeSymmetry;

/// Applies a [NodeSymmetry] to state vectors. Each value is summarised once, and renamed once for
/// each renaming. Thread-safe.
public final class RenamingCache<T> {
  /// The id of an image that has not been computed yet.
  private static final int NO_IMAGE = -1;

  public final NodeSymmetry<T> symmetry;
  private final TransitionCache<?, ?, ?, ?> cache;
  private final Interner<Renaming> renamings = new Interner<>();
  private final List<Place<T>> places;

  /// The id of a renamed message, by the ids of the renaming and the message.
  private final PairMemo messages = new PairMemo();

  /// The caches of one place.
  ///
  /// @param renamed the id of a renamed value, by the [key][#key] of the renaming and the id of the
  ///   value, unless [Known] has it
  /// @param order the result of a channel's comparison, by the ids of two messages; see
  ///   [#compareMessages]
  private record Place<T>(PagedArray<Known<T>> known, PairMemo renamed, PairMemo order) {}

  /// A value's summary and images. A search needs both together, and so misses the processor's
  /// cache only once.
  ///
  /// @param images the value's id under each trial renaming, or [#NO_IMAGE]
  /// @param nodes the nodes that the value refers to, and the node that holds it
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  private record Known<T>(T summary, int[] images, int[] nodes) {}

  /// A permutation of the places: `targets` has the new place of each.
  @SuppressWarnings("ArrayRecordComponent") // equals compares the contents
  private record Renaming(int[] targets) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Renaming it && Arrays.equals(targets, it.targets);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(targets);
    }
  }

  RenamingCache(NodeSymmetry<T> symmetry, TransitionCache<?, ?, ?, ?> cache) {
    this.symmetry = symmetry;
    this.cache = cache;
    this.places =
        Stream.generate(() -> new Place<T>(new PagedArray<>(), new PairMemo(), new PairMemo()))
            .limit(cache.tree.places)
            .toList();
    symmetry
        .trials()
        .forEach(it -> renamings.intern(new Renaming(it))); // their ids are their indices
  }

  /// Returns the vector of a state's representative, whose inner cells are yet to be computed.
  public int[] representative(int[] cells) {
    return rename(cells, toRepresentative(cells));
  }

  /// Returns the renaming that turns a state into its representative.
  public int[] toRepresentative(int[] cells) {
    var summaries = new ArrayList<T>(places.size());
    for (int place = 0; place < places.size(); place++) {
      summaries.add(known(place, cells[place]).summary);
    }
    return symmetry.toRepresentative(summaries);
  }

  private Known<T> known(int place, int id) {
    var all = places.get(place).known;
    var known = all.get(id);
    return known != null ? known : all.get(id, () -> summarise(place, id));
  }

  private Known<T> summarise(int place, int id) {
    var value = cache.ids.valueAt(place, id);
    var summary = symmetry.summary(place, value);
    var images = new int[symmetry.trials().size()];
    Arrays.fill(images, NO_IMAGE);
    var nodes = symmetry.nodesIn(value);
    if (place < cache.nodeCount()) {
      nodes.set(place);
    }
    return new Known<>(summary, images, nodes.stream().toArray());
  }

  /// Returns the vector of a renamed state.
  public int[] rename(int[] cells, int[] targets) {
    int renaming = renamings.intern(new Renaming(targets));
    return renameStates(cells, /* states= */ 1, renaming, targets, cell -> true);
  }

  /// Returns the id of a renamed value.
  int image(int place, int id, int[] targets) {
    return image(place, id, renamings.intern(new Renaming(targets)), targets);
  }

  private int image(int place, int id, int renaming, int[] targets) {
    var known = known(place, id);
    int[] images = known.images;
    if (renaming >= images.length) {
      var memo = places.get(place).renamed;
      int key = key(known.nodes, renaming, targets);
      int image = memo.find(key, id);
      return image != PairMemo.UNKNOWN
          ? image
          : SlowPath.call(() -> memo.get(key, id, () -> renameValue(place, id, renaming, targets)));
    }
    int image = images[renaming];
    if (image == NO_IMAGE) {
      image = SlowPath.call(() -> renameValue(place, id, renaming, targets));
      images[renaming] = image;
    }
    return image;
  }

  /// Returns a number that renamings share if they agree on some nodes. If there are too many of
  /// those, each renaming has its own, which is negative.
  private int key(int[] nodes, int renaming, int[] targets) {
    long key = 0;
    for (int i = 0; i < nodes.length && key <= Integer.MAX_VALUE; i++) {
      key = key * cache.nodeCount() + targets[nodes[i]];
    }
    return key <= Integer.MAX_VALUE ? (int) key : ~renaming;
  }

  /// Renames the given number of states, whose vectors follow each other in `cells`. The cells that
  /// are not `wanted` stay as they are.
  private int[] renameStates(
      int[] cells, int states, int renaming, int[] targets, IntPredicate wanted) {
    int[] result = cells.clone();
    for (int first = 0; first < states * targets.length; first += targets.length) {
      for (int place = 0; place < cache.ids.budgetPlace(); place++) {
        if (wanted.test(first + targets[place])) {
          result[first + targets[place]] = image(place, cells[first + place], renaming, targets);
        }
      }
    }
    return result;
  }

  /// Renames a node's value or a channel's contents, and returns the id of the result.
  private int renameValue(int place, int id, int renaming, int[] targets) {
    var ids = cache.ids;
    if (place < cache.nodeCount()) {
      return ids.intern(targets[place], symmetry.rename(ids.valueAt(place, id), targets));
    }
    var sent = new ArrayList<Integer>();
    for (int message : ids.contents.value(id)) {
      sent.add(
          messages.get(renaming, message, () -> renameInterned(ids.messages, message, targets)));
    }
    sent.sort((a, b) -> compareMessages(targets[place], a, b));
    return ids.contents.intern(List.copyOf(sent));
  }

  /// Compares two messages by the order in which the channel at `place` keeps them.
  private int compareMessages(int place, int a, int b) {
    int link = place - cache.nodeCount();
    var order = places.get(place).order;
    // A memo holds no negative number, so the sign is stored as 0, 1 or 2.
    return order.get(a, b, () -> 1 + Integer.signum(cache.ids.contents.compare(link, a, b))) - 1;
  }

  private <V> int renameInterned(Interner<V> values, int id, int[] targets) {
    return values.intern(symmetry.rename(values.value(id), targets));
  }

  /// Throws unless a test of the given number of states has one outcome under all trial renamings.
  ///
  /// @param read whether the test reads a cell. The others are renamed only to confirm a
  ///   difference.
  void requireSymmetric(
      String name, Predicate<int[]> test, int[] cells, int states, IntPredicate read) {
    var outcome = CurrentViolations.outcome(() -> test.test(cells));
    Predicate<int[]> differs =
        it -> !outcome.equals(CurrentViolations.outcome(() -> test.test(it)));
    for (int trial = 0; trial < symmetry.trials().size(); trial++) {
      int[] targets = symmetry.trials().get(trial);
      if (differs.test(renameStates(cells, states, trial, targets, read))) {
        int[] other = renameStates(cells, states, trial, targets, cell -> true);
        if (differs.test(other)) {
          throw symmetry.broken(
              name + " has different values", cache.state(cells), cache.state(other));
        }
      }
    }
  }

  /// Whether a state has read a place, or a place that a trial renaming turns it into.
  boolean readsLike(LazyState<?> state, int cell) {
    int place = cell % places.size();
    int first = cell - place; // the index at which the vector of this state begins
    return state.hasRead(cell)
        || symmetry.trials().stream().anyMatch(it -> state.hasRead(first + it[place]));
  }
}
