package tern.engine.moves;

import static java.util.Objects.requireNonNull;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tern.engine.store.PairTable;

/// The reduction of one round of a `StaleSearch`: it skips idle messages, drops stale ones, and
/// records what the check of those drops needs. Thread-safe.
public final class Round {
  private final TransitionCache<?, ?, ?, ?> cache;
  private final IdleMessages<?, ?, ?> idle;
  private final ViewGraph views;

  /// The inference by which messages are dropped, or null if none is. It changes only while no
  /// search runs.
  private @Nullable StaleMessages stale;

  /// The pairs of a view and an inbox from which a message was dropped.
  private final PairTable drops = new PairTable();

  /// The new edges and drops of some steps. They count only once their `Chunk` is merged, so that
  /// they do not depend on the threads. Not thread-safe.
  public record Findings(Set<Long> edges, Set<Long> drops) {
    Findings() {
      this(new HashSet<>(), new HashSet<>());
    }
  }

  public Round(
      TransitionCache<?, ?, ?, ?> cache,
      IdleMessages<?, ?, ?> idle,
      ViewGraph views,
      @Nullable StaleMessages stale) {
    this.cache = cache;
    this.idle = idle;
    this.views = views;
    this.stale = stale;
  }

  /// Whether the search neither delivers, loses nor duplicates a message at a value of an actor. In
  /// a queue, it must take even an idle message to reach the next one.
  boolean skips(int actor, int value, int deliverable) {
    return !idle.areQueued && idle.isIdle(actor, value, cache.ids.contents.message(deliverable));
  }

  /// Drops the stale messages from `next`, the state after a step from `cells`. Returns the inner
  /// cells that this changes.
  long afterStep(int[] cells, int[] next, Findings findings) {
    var inference = stale;
    if (inference == null) {
      return 0;
    }
    int budget = cache.budgetPlace();
    long changed = 0;
    for (int actor = 0; actor < cache.links().size(); actor++) {
      int inbox = cache.linkPlace(actor);
      boolean hasNewView = cells[actor] != next[actor] || cells[budget] != next[budget];
      if (!hasNewView && cells[inbox] == next[inbox]) {
        continue;
      }
      int view = views.view(actor, next[actor], next[budget]);
      if (hasNewView) {
        noteEdge(PairTable.pair(views.view(actor, cells[actor], cells[budget]), view), findings);
      }
      int rest =
          cache.isEmpty(next[inbox]) ? next[inbox] : inference.withoutStale(view, next[inbox]);
      if (rest != next[inbox]) {
        noteDrop(PairTable.pair(view, next[inbox]), findings);
        next[inbox] = rest;
        changed |= cache.tree.ancestors(inbox);
      }
    }
    return changed;
  }

  private void noteEdge(long edge, Findings findings) {
    if (!views.has(edge)) {
      findings.edges.add(edge);
    }
  }

  private void noteDrop(long drop, Findings findings) {
    if (drops.find(drop) == PairTable.ABSENT) {
      findings.drops.add(drop);
    }
  }

  public void add(Findings findings) {
    findings.edges.forEach(views::add);
    findings.drops.forEach(drops::add);
  }

  /// Returns the number of inboxes from which messages were dropped.
  public int dropCount() {
    return drops.size();
  }

  /// Whether a later inference would keep a message that the drop with this index has removed.
  public boolean isRefuted(int index, StaleMessages later) {
    long drop = drops.get(PairTable.FIRST_ID + index);
    int view = PairTable.first(drop);
    int inbox = PairTable.second(drop);
    return later.withoutStale(view, inbox) != requireNonNull(stale).withoutStale(view, inbox);
  }

  /// Goes on with an inference that has refuted no drop. It also keeps every message that the
  /// earlier one kept, so it would have led to the same states.
  public void adopt(StaleMessages later) {
    stale = later;
  }

  public boolean dropsMessages() {
    return stale != null;
  }
}
