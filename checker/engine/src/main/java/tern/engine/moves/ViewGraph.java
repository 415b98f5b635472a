package tern.engine.moves;

import java.util.List;
import java.util.function.BooleanSupplier;
import tern.engine.store.PairMemo;
import tern.engine.store.PairTable;

/// The changes that the steps of all rounds have made to the views of actors. A view is an actor's
/// value together with the remaining budgets. The graph only grows. Thread-safe, apart from
/// [#closeUnderSymmetry] and [#freeze], which run between searches.
public final class ViewGraph {
  private final TransitionCache<?, ?, ?, ?> cache;
  private final int actors;

  /// The views, as pairs of a value's id and of a number that encodes the actor and the budget.
  private final PairTable views = new PairTable();

  private final PairTable edges = new PairTable();

  /// The number of edges whose renamings are in the graph.
  private int closed;

  /// The renamed views, by the index of the generator and the view.
  private final PairMemo images = new PairMemo();

  /// The edges at one moment. Those from a view are at the indices from [#begin] up to [#end].
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  record Frozen(int[] offsets, int[] targets) {
    int begin(int view) {
      return offsets[Math.min(view, offsets.length - 1)]; // a later view has no edges
    }

    int end(int view) {
      return begin(view + 1);
    }
  }

  public ViewGraph(TransitionCache<?, ?, ?, ?> cache) {
    this.cache = cache;
    this.actors = cache.links().size();
  }

  /// Returns the id of a view, given the ids of the actor's value and of the budget.
  int view(int actor, int value, int budget) {
    return views.intern(value, Math.toIntExact((long) budget * actors + actor));
  }

  int actor(int view) {
    return PairTable.second(views.get(view)) % actors;
  }

  int value(int view) {
    return PairTable.first(views.get(view));
  }

  private int budget(int view) {
    return PairTable.second(views.get(view)) / actors;
  }

  /// Whether the graph has an edge, which is a [pair][PairTable#pair] of views.
  boolean has(long edge) {
    return edges.find(edge) != PairTable.ABSENT;
  }

  void add(long edge) {
    edges.add(edge);
  }

  /// Adds every renaming of every edge, if the search is reduced by symmetry. Such a search renames
  /// the actors after each step, so the edges that it records do not join up to an actor's history.
  /// Returns false if `mustStop` has interrupted the work.
  public boolean closeUnderSymmetry(BooleanSupplier mustStop) {
    var renamings = cache.renamings;
    if (renamings == null) {
      return true;
    }
    List<int[]> generators = renamings.symmetry.generators();
    for (; closed < edges.size(); closed++) {
      if (mustStop.getAsBoolean()) {
        return false;
      }
      long edge = edges.get(PairTable.FIRST_ID + closed);
      for (int i = 0; i < generators.size(); i++) {
        int from = image(PairTable.first(edge), renamings, i, generators.get(i));
        int to = image(PairTable.second(edge), renamings, i, generators.get(i));
        add(PairTable.pair(from, to));
      }
    }
    return true;
  }

  private int image(int view, RenamingCache<?> renamings, int generator, int[] targets) {
    return images.get(
        generator,
        view,
        () -> {
          int actor = actor(view);
          return view(targets[actor], renamings.image(actor, value(view), targets), budget(view));
        });
  }

  /// Returns the present edges, sorted by their sources.
  Frozen freeze() {
    var offsets = new int[PairTable.FIRST_ID + views.size() + 1];
    var targets = new int[edges.size()];
    for (int i = 0; i < targets.length; i++) {
      offsets[PairTable.first(edges.get(PairTable.FIRST_ID + i))]++;
    }
    for (int view = 1; view < offsets.length; view++) {
      offsets[view] += offsets[view - 1];
    }
    // Each offset is now the end of its view's edges, and moves to their beginning.
    for (int i = targets.length - 1; i >= 0; i--) {
      long edge = edges.get(PairTable.FIRST_ID + i);
      targets[--offsets[PairTable.first(edge)]] = PairTable.second(edge);
    }
    return new Frozen(offsets, targets);
  }
}
