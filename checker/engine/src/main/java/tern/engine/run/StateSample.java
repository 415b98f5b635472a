package tern.engine.run;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tern.engine.explore.StateGraph;
import tern.engine.reflect.StructuralHash;
import tern.engine.usercode.Watchdog;

/// A sample of a search's states, with their figures. It depends only on the graph.
final class StateSample<S> {
  private static final int STATES = 1_000;

  /// The number of magnitudes at which a sample of very large states ends early.
  private static final int MAX_MAGNITUDES = 200_000;

  /// A prime above the largest graph. Its multiples visit the states in a scattered order.
  private static final long STRIDE = 2_654_435_761L;

  final List<S> states = new ArrayList<>();

  /// The largest [magnitudes][StateFields#forEachMagnitude].
  private final Map<String, Long> largest = new HashMap<>();

  private long magnitudes;

  /// Samples the first `count` states of a graph.
  StateSample(StateGraph<S, ?> graph, int count) {
    var cursor = graph.cursor(); // unlike the graph, it holds no lock while a user's code runs
    for (int i = 0; i < Math.min(count, STATES) && magnitudes < MAX_MAGNITUDES; i++) {
      Watchdog.atStart();
      cursor.go(count - 1 - (int) (i * STRIDE % count));
      states.add(cursor.state());
      StateFields.forEachMagnitude(states.getLast(), this::note);
    }
  }

  private void note(String name, long magnitude) {
    magnitudes++;
    largest.merge(name, magnitude, Math::max);
  }

  /// Returns the [parts][StateFields#forEach] with more than one value, and their numbers of
  /// values, largest first.
  List<Map.Entry<String, Integer>> mostVaried() {
    var hashes = new TreeMap<String, Set<Long>>();
    for (var state : states) {
      StateFields.forEach(
          state,
          (name, value) ->
              hashes.computeIfAbsent(name, _ -> new HashSet<>()).add(StructuralHash.hash(value)));
    }
    return hashes.entrySet().stream()
        .map(it -> Map.entry(it.getKey(), it.getValue().size()))
        .filter(it -> it.getValue() > 1)
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .toList();
  }

  /// Returns the names of the values that have grown since an earlier sample, largest growth first.
  /// Among equals the shortest names come first, as they tend to be the causes.
  List<String> grownSince(StateSample<S> early) {
    var growth = new TreeMap<String, Long>();
    largest.forEach((name, it) -> growth.put(name, it - early.largest.getOrDefault(name, 0L)));
    growth.values().removeIf(it -> it <= 0);
    return growth.keySet().stream()
        .sorted(
            Comparator.<String, Long>comparing(growth::get, Comparator.reverseOrder())
                .thenComparingInt(String::length))
        .toList();
  }
}
