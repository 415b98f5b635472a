package tern.spec;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.spec.LazyGraph.Node;

/// Makes each call in each state, by always going to the nearest call that has not been made. It
/// plans while the code runs, so it needs neither the whole graph nor a deterministic spec.
///
/// In a new state, every other trace begins with the calls that its last step has enabled. If the
/// spec is too large to cover, those traces still deliver their messages, and so go deep.
final class Cover {
  /// The length after which a trace begins no further plan.
  private static final int MAX_TRACE_LENGTH = 200;

  private static final int MAX_PLACES = 100_000;

  /// How often the code may leave a planned route at the same link before the link is given up.
  private static final int MAX_MISSES = 20;

  private final TraceSeries series;
  private final Supplier<?> drivers;
  private final Random random;
  private final Map<Set<Node>, Place> places = new HashMap<>();

  /// The initial states from which a new call may still be reached.
  private final Deque<Node> open;

  private boolean tooLarge;

  /// The number of searches for an untried call so far, by which a search marks its places.
  private int searches;

  /// Whether the current trace begins with the calls that its last step has enabled.
  private boolean prefersNewCalls;

  /// The states that the code may be in, with the calls that are enabled there.
  private static final class Place {
    final List<ActionCall> untried = new ArrayList<>();
    final List<Link> links = new ArrayList<>();

    /// The number of the last search that has reached this place.
    int lastSearch;

    /// The link by which that search came here; null if it began here.
    @Nullable Link reachedBy;

    void markReached(int search, @Nullable Link by) {
      lastSearch = search;
      reachedBy = by;
    }
  }

  /// A call that has led from one place to another.
  private static final class Link {
    final Place from;
    final ActionCall call;
    final Place to;

    /// How often in a row the call has led elsewhere.
    int misses;

    Link(Place from, ActionCall call, Place to) {
      this.from = from;
      this.call = call;
      this.to = to;
    }
  }

  Cover(TraceSeries series, Supplier<?> drivers, Random random) {
    this.series = series;
    this.drivers = drivers;
    this.random = random;
    var starts = new ArrayList<>(series.spec.graph.starts());
    Collections.shuffle(starts, random);
    this.open = new ArrayDeque<>(starts);
  }

  void runTrace() {
    var start = open.remove();
    long before = series.steps();
    prefersNewCalls = !prefersNewCalls;
    Run.execute(
        series,
        start,
        drivers.get(),
        run -> {
          while (series.steps() - before < MAX_TRACE_LENGTH && !tooLarge && advance(run)) {
            tooLarge = places.size() > MAX_PLACES || !series.isExact();
          }
        });
    if (series.steps() > before) {
      open.add(start);
    }
    if (tooLarge) {
      places.clear();
    }
  }

  boolean isFinished() {
    return open.isEmpty();
  }

  boolean isTooLarge() {
    return tooLarge;
  }

  /// Heads for the nearest new call and makes it. Returns false if none can be reached.
  private boolean advance(Run run) {
    var at = place(run);
    var goal = nearest(at);
    if (goal == null) {
      return false;
    }
    var route = new ArrayDeque<Link>();
    for (var link = goal.reachedBy; link != null; link = link.from.reachedBy) {
      route.addFirst(link);
    }
    for (var link : route) {
      if (!take(run, link.from, link.call).equals(link.to)) {
        link.misses++;
        return true;
      }
    }
    route.forEach(link -> link.misses = 0);
    var enabledBefore = Set.copyOf(run.enabled());
    var next = take(run, goal, goal.untried.removeLast());
    if (prefersNewCalls) {
      // Calls are tried from the end of the list, where this puts the newly enabled ones.
      next.untried.sort(Comparator.comparing(call -> !enabledBefore.contains(call)));
    }
    return true;
  }

  private Place take(Run run, Place from, ActionCall call) {
    run.take(call);
    var to = place(run);
    if (from.links.stream().noneMatch(it -> it.to.equals(to) && it.call.equals(call))) {
      from.links.add(new Link(from, call, to));
    }
    return to;
  }

  private Place place(Run run) {
    return places.computeIfAbsent(
        Set.copyOf(run.states()),
        _ -> {
          var place = new Place();
          place.untried.addAll(run.enabled());
          series.use.countUncertain(run.uncertain());
          Collections.shuffle(place.untried, random);
          return place;
        });
  }

  /// Searches breadth-first for a place with an untried call. Until the next search, the links
  /// `reachedBy` lead back from that place to `from`.
  private @Nullable Place nearest(Place from) {
    int search = ++searches;
    from.markReached(search, /* by= */ null);
    for (var queue = new ArrayDeque<>(List.of(from)); !queue.isEmpty(); ) {
      var place = queue.remove();
      if (!place.untried.isEmpty()) {
        return place;
      }
      for (var link : place.links) {
        if (link.to.lastSearch != search && link.misses < MAX_MISSES) {
          link.to.markReached(search, link);
          queue.add(link.to);
        }
      }
    }
    return null;
  }
}
