package tern.engine.moves;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tern.engine.store.PairMemo;
import tern.engine.usercode.Watchdog;

/// Infers which messages are stale, from a [ViewGraph] as it is when this object is created. A
/// message is stale at a view if it is [idle][IdleMessages] at every view that the graph can reach
/// from there, including the view itself. Thread-safe.
public final class StaleMessages {
  private static final int STALE = 0;
  private static final int NEEDED = 1;

  private final LinkContents contents;
  private final IdleMessages<?, ?, ?> idle;
  private final ViewGraph views;
  private final ViewGraph.Frozen edges;

  /// `STALE` or `NEEDED`, by view and message.
  private final PairMemo verdicts = new PairMemo();

  /// The results of [#withoutStale].
  private final PairMemo remainders = new PairMemo();

  public StaleMessages(LinkContents contents, IdleMessages<?, ?, ?> idle, ViewGraph views) {
    this.contents = contents;
    this.idle = idle;
    this.views = views;
    this.edges = views.freeze();
  }

  /// Removes the messages that are stale at a view from its actor's inbox. The inbox and the result
  /// are ids of [LinkContents].
  int withoutStale(int view, int inbox) {
    int known = remainders.find(view, inbox);
    return known != PairMemo.UNKNOWN
        ? known
        : remainders.get(view, inbox, () -> filter(view, inbox));
  }

  private int filter(int view, int inbox) {
    var messages = contents.value(inbox);
    var needed = new ArrayList<Integer>(messages.size());
    for (var message : messages) {
      if (isNeeded(view, message)) {
        needed.add(message);
      }
    }
    return needed.size() == messages.size() ? inbox : contents.intern(List.copyOf(needed));
  }

  private boolean isNeeded(int view, int message) {
    if (!isIdle(view, message)) {
      return true;
    }
    int known = verdicts.find(view, message);
    return known == PairMemo.UNKNOWN ? new UseSearch(message).findsUse(view) : known == NEEDED;
  }

  private boolean isIdle(int view, int message) {
    return idle.isIdle(views.actor(view), views.value(view), message);
  }

  /// A view on the path of a [UseSearch].
  private static final class Visit {
    final int view;

    /// The view's index among the open views.
    final int index;

    /// The lowest index of an open view that this one is known to reach.
    int lowest;

    int nextEdge;

    Visit(int view, int index, int firstEdge) {
      this.view = view;
      this.index = index;
      this.lowest = index;
      this.nextEdge = firstEdge;
    }
  }

  /// A depth-first search for a view at which a message is not idle. It tracks strongly connected
  /// components by Tarjan's algorithm, so that it can give a verdict on every view that it visits.
  private final class UseSearch {
    private final int message;
    private final Deque<Visit> path = new ArrayDeque<>();

    /// The visited views that have no verdict yet. Each of them reaches the end of the path.
    private final List<Integer> open = new ArrayList<>();

    private final Map<Integer, Integer> indices = new HashMap<>();

    UseSearch(int message) {
      this.message = message;
    }

    boolean findsUse(int start) {
      boolean found = enter(start);
      while (!found && !path.isEmpty()) {
        var last = path.getLast();
        if (Watchdog.isOverdue()) {
          found = true; // it is always safe to keep a message
        } else if (last.nextEdge < edges.end(last.view)) {
          found = enter(edges.targets()[last.nextEdge++]);
        } else {
          leave();
        }
      }
      decideFrom(0, NEEDED); // no view is open unless a use was found
      return found;
    }

    /// Moves on to a view if it is new, and returns whether the message is known to be needed
    /// there.
    private boolean enter(int view) {
      int known = verdicts.find(view, message);
      if (known != PairMemo.UNKNOWN) {
        return known == NEEDED;
      }
      if (!isIdle(view, message)) {
        return true;
      }
      var index = indices.putIfAbsent(view, open.size());
      if (index == null) {
        path.addLast(new Visit(view, open.size(), edges.begin(view)));
        open.add(view);
      } else {
        reach(index);
      }
      return false;
    }

    private void leave() {
      var last = path.removeLast();
      if (last.lowest == last.index) {
        decideFrom(last.index, STALE);
      } else {
        reach(last.lowest);
      }
    }

    private void reach(int index) {
      var last = path.getLast();
      last.lowest = Math.min(last.lowest, index);
    }

    private void decideFrom(int index, int verdict) {
      while (open.size() > index) {
        verdicts.put(open.removeLast(), message, verdict);
      }
    }
  }
}
