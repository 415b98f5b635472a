package tern.engine.moves;

import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import tern.engine.store.IntArray;
import tern.engine.store.PairTable;
import tern.engine.store.SlowPath;
import tern.engine.system.ProjectedTest;

/// Caches the results of a [ProjectedTest] by state vector. Thread-safe.
///
/// The *view* of a value in a place is the projection of the initial state in which only that place
/// is changed to the value. States whose places have the same views have the same projection.
final class ProjectedResults<S> {
  // The cached results. An `IntArray` holds `UNKNOWN` until another is set.
  private static final int UNKNOWN = 0;
  private static final int TRUE = 1;
  private static final int FALSE = 2;

  private final ProjectedTest<S> test;
  private final TransitionCache<S, ?, ?, ?> cache;
  private final int[] initial;
  private volatile Table table;

  ProjectedResults(ProjectedTest<S> test, TransitionCache<S, ?, ?, ?> cache) {
    this.test = test;
    this.cache = cache;
    this.initial = new int[cache.tree.places];
    cache.initial(/* start= */ 0, initial);
    this.table = new Table();
  }

  /// The results for one projection.
  private final class Table {
    private final ToIntFunction<S> projection = test.projection();
    private final int initialView = projection.applyAsInt(cache.state(initial));

    /// For each place, the view of each value, by their ids.
    private final IntArray[] views =
        Stream.generate(IntArray::new).limit(initial.length).toArray(IntArray[]::new);

    private final PairTable keys = new PairTable();
    private final IntArray results = new IntArray();

    /// Returns an id for the views of a state. Most places have the initial view, and add nothing.
    int key(int[] cells) {
      int key = PairTable.ABSENT;
      for (int place = 0; place < initial.length; place++) {
        int view = view(place, cells[place]);
        if (view != initialView) {
          key = keys.intern(key, view);
        }
      }
      return key;
    }

    private int view(int place, int id) {
      int known = views[place].getId(id);
      return known != IntArray.NO_ID ? known : SlowPath.call(() -> computeView(place, id));
    }

    private int computeView(int place, int id) {
      int[] cells = initial.clone();
      cells[place] = id;
      int view = projection.applyAsInt(cache.state(cells));
      views[place].setId(id, view);
      return view;
    }
  }

  boolean test(int[] cells) {
    var known = table;
    int key = known.key(cells);
    int result = known.results.get(key);
    if (result == UNKNOWN) {
      return SlowPath.call(() -> evaluate(cells, known, key));
    }
    test.countReuse();
    return result == TRUE;
  }

  @SuppressWarnings("ReferenceEquality") // the test replaces its projection
  private boolean evaluate(int[] cells, Table known, int key) {
    boolean result = test.test(cache.state(cells));
    if (test.projection() == known.projection) {
      known.results.set(key, result ? TRUE : FALSE);
    } else if (test.projection() != table.projection) {
      table = new Table();
    }
    return result;
  }

  /// Returns the heap usage of the results in bytes, without that of the test.
  long bytes() {
    var known = table;
    long views = Stream.of(known.views).mapToLong(IntArray::bytes).sum();
    return views + known.keys.bytes() + known.results.bytes();
  }
}
