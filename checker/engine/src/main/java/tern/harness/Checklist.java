package tern.harness;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The names of some things that should happen in a run, and whether each has. Thread-safe.
final class Checklist {
  private final Map<String, Boolean> hasHappened = new ConcurrentHashMap<>();

  static Checklist of(Collection<String> expected, Collection<String> happened) {
    var list = new Checklist();
    expected.forEach(list::expect);
    happened.forEach(list::tick);
    return list;
  }

  void expect(String name) {
    hasHappened.putIfAbsent(name, false);
  }

  void tick(String name) {
    if (!hasHappened.getOrDefault(name, false)) { // spares the threads a shared write in each step
      hasHappened.put(name, true);
    }
  }

  boolean hasTicks() {
    return hasHappened.containsValue(true);
  }

  /// Adds the list of another run. A thing has happened if it has in either.
  void addAll(Checklist other) {
    other.hasHappened.forEach((name, has) -> hasHappened.merge(name, has, Boolean::logicalOr));
  }

  /// Returns a copy, and empties this list.
  Checklist take() {
    var copy = new Checklist();
    copy.addAll(this);
    hasHappened.clear();
    return copy;
  }

  /// Returns the things that have not happened, sorted.
  List<String> missing() {
    return hasHappened.entrySet().stream()
        .filter(it -> !it.getValue())
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }
}
