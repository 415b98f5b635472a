package tern.engine.moves;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import tern.engine.store.IntArray;
import tern.engine.store.ObjectSizes;
import tern.engine.store.PagedArray;
import tern.engine.store.PairTable;
import tern.engine.system.Question;

/// Caches the results of one question over views (projections of node values), so that each
/// combination of views is evaluated once.
final class ProjectionCache<N> {
  // The cached results. An `IntArray` holds `UNKNOWN` until another is set.
  private static final int UNKNOWN = 0;
  private static final int TRUE = 1;
  private static final int FALSE = 2;

  private final Question.View<N, Boolean> view;

  /// The test on steps, or null if the question is about states.
  private final Question.@Nullable Allows allows;

  private final Interner<Object> views;

  /// The ids of combinations of views, and the views and the result of each combination.
  private final PairTable combined = new PairTable();

  private final PagedArray<List<Object>> combinations = new PagedArray<>();
  private final IntArray answers = new IntArray();

  /// The ids of steps between two combinations, and the result of each step.
  private final PairTable steps = new PairTable();

  private final IntArray allowed = new IntArray();

  ProjectionCache(
      Question.View<N, Boolean> view, Question.@Nullable Allows allows, boolean runsUserCode) {
    this.views = runsUserCode ? Interner.separating() : new Interner<>();
    this.view = view;
    this.allows = allows;
  }

  /// Projects a node's value to the part that the question reads (its view), and returns the view's
  /// id.
  int viewId(N value) {
    return views.intern(view.of().apply(value));
  }

  /// Returns whether the property is true in a state, given each node's view: the part of its local
  /// state that the property reads.
  ///
  /// @param viewIds the id of each node's view
  boolean answer(int[] viewIds) {
    int combinationId = combinationId(viewIds);
    int known = answers.get(combinationId);
    if (known == UNKNOWN) {
      known = view.then().apply(viewsOf(combinationId, viewIds)) ? TRUE : FALSE;
      answers.set(combinationId, known);
    }
    return known == TRUE;
  }

  /// Whether the question allows a step. The arrays hold the id of each node's view (projected
  /// value) before and after the step.
  boolean allows(int[] before, int[] after) {
    int from = combinationId(before);
    int to = combinationId(after);
    if (from == to || allows == null) {
      return true;
    }
    int step = steps.intern(from, to);
    int known = allowed.get(step);
    if (known == UNKNOWN) {
      known = allows.test(viewsOf(from, before), viewsOf(to, after)) ? TRUE : FALSE;
      allowed.set(step, known);
    }
    return known == TRUE;
  }

  /// Returns the number of cache entries. An entry is either a combination of views (projections of
  /// the nodes' local states) or a step from one combination to another.
  long size() {
    return (long) combined.size() + steps.size();
  }

  /// Returns the cache's heap usage in bytes, excluding the views themselves.
  long bytes() {
    var bytes = new LongAdder();
    combinations.forEach(each ->
        bytes.add(
            ObjectSizes.object(2 * Integer.BYTES + ObjectSizes.REFERENCE)
                + ObjectSizes.array(each.size(), ObjectSizes.REFERENCE)));
    return bytes.sum()
        + views.bytes()
        + combined.bytes()
        + combinations.bytes()
        + answers.bytes()
        + steps.bytes()
        + allowed.bytes();
  }

  /// Returns one id for the combination of all nodes' views (projections of their local states).
  /// The id is computed node by node: a table maps the id so far and the next view's id to a new
  /// id. That table therefore also assigns ids to partial combinations. This is harmless, because
  /// results are stored only for complete combinations.
  private int combinationId(int[] viewIds) {
    int combinationId = viewIds[0];
    for (int node = 1; node < viewIds.length; node++) {
      combinationId = combined.intern(combinationId, viewIds[node]);
    }
    return combinationId;
  }

  private List<Object> viewsOf(int combinationId, int[] viewIds) {
    return combinations.get(
        combinationId,
        () -> {
          var list = new ArrayList<Object>();
          for (int id : viewIds) {
            list.add(views.value(id));
          }
          return list;
        });
  }
}
