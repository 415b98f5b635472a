package tern.spec;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.engine.shrink.Cut;
import tern.spec.LazyGraph.Edge;
import tern.spec.LazyGraph.Node;

/// Shrinks behaviours. Every candidate is itself a behaviour of the spec.
final class Shortening {
  /// The length up to which every pair of steps is tried.
  private static final int MAX_FOR_PAIRS = 60;

  private static final Duration MAX_TIME = Duration.ofSeconds(30);

  private final Behaviour whole;
  private final List<Edge> edges;

  /// For each state that cached edges reach, the last edge of a shortest path to it.
  private final Map<Node, Edge> shortest = new HashMap<>();

  private Shortening(Behaviour whole) {
    this.whole = whole;
    this.edges = whole.edges;
  }

  /// Returns the failure of the shortest behaviour found that fails in the same way, or a note if
  /// the failure does not recur.
  static Divergence minimise(Divergence first, Supplier<?> drivers) {
    if (first.behaviour == null) {
      return first;
    }
    var best = failure(first.behaviour, drivers, first);
    if (best == null) {
      return first.withNote(
          "The same steps did not fail in the same way on a second try. The driver is nondeterministic, or keeps state between traces, so the trace is not shrunk.");
    }
    long deadline = System.nanoTime() + MAX_TIME.toNanos();
    for (var next = best; next != null && next.behaviour != null; ) {
      best = next;
      next =
          new Shortening(next.behaviour)
              .allCandidates()
              .takeWhile(it -> System.nanoTime() < deadline)
              .map(it -> failure(it, drivers, first))
              .filter(Objects::nonNull)
              .findFirst()
              .orElse(null);
    }
    return best;
  }

  /// Replays a behaviour, and returns its failure if that is like `wanted`.
  private static @Nullable Divergence failure(
      Behaviour behaviour, Supplier<?> drivers, Divergence wanted) {
    try {
      Run.watched(() -> behaviour.series.replay(behaviour, drivers.get()));
      return null;
    } catch (Divergence failure) {
      return failure.isLike(wanted) ? failure : null;
    } catch (RuntimeException other) {
      return null; // such as a driver that cannot be created, which must not hide the failure
    }
  }

  /// Returns shorter behaviours that depend only on this one, and not on the cache. jqwik finds a
  /// failed sample again by the positions of its candidates.
  static Stream<Behaviour> repeatableCandidates(Behaviour behaviour) {
    return new Shortening(behaviour).candidates(Stream.empty());
  }

  /// Returns shorter behaviours, including those that take a shortcut through the cached graph.
  private Stream<Behaviour> allCandidates() {
    return candidates(Stream.iterate(edges.size() - 1, k -> k > 1, k -> k - 1).map(this::shortcut));
  }

  /// Returns prefixes, the given shortcuts, and what is left without a run of steps or without two
  /// steps. The stream is lazy.
  private Stream<Behaviour> candidates(Stream<List<Edge>> shortcuts) {
    int n = edges.size();
    var cuts = new ArrayList<Cut>();
    Cut.offer(n, () -> n, cuts::add);
    var prefixes = Stream.iterate(n, k -> k > 0, k -> k / 2).map(k -> edges.subList(0, n - k));
    var runs = cuts.stream().map(cut -> retake(cut.apply(edges)));
    var pairs = pairsOfSteps().stream().map(pair -> retake(pair.removeFrom(edges)));
    return Stream.concat(Stream.concat(prefixes, shortcuts), Stream.concat(runs, pairs))
        .filter(path -> path.size() < n)
        .map(path -> new Behaviour(whole.series, whole.start, path))
        .distinct();
  }

  /// The indexes of two steps.
  private record Pair(int earlier, int later) {
    List<Edge> removeFrom(List<Edge> steps) {
      return new Cut(earlier, earlier + 1).apply(new Cut(later, later + 1).apply(steps));
    }
  }

  /// Returns every pair of steps, or none if the behaviour is too long for that.
  private List<Pair> pairsOfSteps() {
    if (edges.size() > MAX_FOR_PAIRS) {
      return List.of();
    }
    var pairs = new ArrayList<Pair>();
    for (int earlier = 0; earlier < edges.size(); earlier++) {
      for (int later = earlier + 1; later < edges.size(); later++) {
        pairs.add(new Pair(earlier, later));
      }
    }
    return List.copyOf(pairs);
  }

  /// Fills [#shortest] by a breadth-first search of the cached edges.
  private void findShortestPaths() {
    for (var queue = new ArrayDeque<>(List.of(whole.start)); !queue.isEmpty(); ) {
      for (var edge : queue.remove().cachedEdges()) {
        if (edge.canBeDrawn() && shortest.putIfAbsent(edge.to, edge) == null) {
          queue.add(edge.to);
        }
      }
    }
  }

  /// Replaces the first `count` steps by a shortest known path to the same state.
  private List<Edge> shortcut(int count) {
    if (shortest.isEmpty()) {
      findShortestPaths();
    }
    var path = new ArrayDeque<>(edges.subList(count, edges.size()));
    while (!path.getFirst().from.equals(whole.start)) {
      var edge = shortest.get(path.getFirst().from);
      if (edge == null) {
        return edges;
      }
      path.addFirst(edge);
    }
    return List.copyOf(path);
  }

  /// Takes these steps again. Another call of the same action replaces one that is disabled.
  private List<Edge> retake(List<Edge> steps) {
    var path = new ArrayList<Edge>();
    for (var step : steps) {
      var from = path.isEmpty() ? whole.start : path.getLast().to;
      from.edges(step.hasChoices).stream()
          .filter(it -> it.withinConstraints && it.call().name().equals(step.call().name()))
          .max(
              Comparator.comparingLong(
                      (Edge it) -> commonParameters(it.callWithChoices(), step.callWithChoices()))
                  .thenComparing(it -> it.to.equals(step.to)))
          .ifPresent(path::add);
    }
    return path;
  }

  /// Returns the number of leading parameters in which two calls agree.
  private static long commonParameters(ActionCall one, ActionCall other) {
    return IntStream.range(0, Math.min(one.parameters().size(), other.parameters().size()))
        .takeWhile(i -> one.parameters().get(i).equals(other.parameters().get(i)))
        .count();
  }
}
