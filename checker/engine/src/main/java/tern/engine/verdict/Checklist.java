package tern.engine.verdict;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Some things that should happen in a run, and whether each has. Thread-safe.
public final class Checklist {
  /// The kinds of thing, each with its text around a name.
  public enum Kind {
    /// A thing that its name describes, such as a step, a timer or a goal.
    NAMED("%s"),
    BUDGET("a use of the budget %s"),
    MESSAGE("Deliver %s"),
    /// The reading of a task's exception, which is named by its class and its place.
    FAILURE(
        "a task threw %s, and nobody read its Future; read it, or submit a Runnable, whose exception is a violation");

    private final String format;

    Kind(String format) {
      this.format = format;
    }
  }

  private record Item(Kind kind, String name) {}

  private final Map<Item, Boolean> hasHappened = new ConcurrentHashMap<>();

  static Checklist of(Collection<String> expected, Collection<String> happened) {
    var list = new Checklist();
    expected.forEach(list::expect);
    happened.forEach(list::tick);
    return list;
  }

  public void expect(String name) {
    expect(Kind.NAMED, name);
  }

  public void expect(Kind kind, String name) {
    hasHappened.putIfAbsent(new Item(kind, name), false);
  }

  public void tick(String name) {
    tick(Kind.NAMED, name);
  }

  public void tick(Kind kind, String name) {
    var item = new Item(kind, name);
    if (!hasHappened.getOrDefault(item, false)) { // spares the threads a shared write in each step
      hasHappened.put(item, true);
    }
  }

  /// Adds the list of another run. A thing has happened if it has in either.
  public void addAll(Checklist other) {
    other.hasHappened.forEach((item, has) -> hasHappened.merge(item, has, Boolean::logicalOr));
  }

  /// Returns a copy, and empties this list.
  public Checklist take() {
    var copy = new Checklist();
    copy.addAll(this);
    hasHappened.clear();
    return copy;
  }

  /// Returns the texts of the things that have not happened, sorted.
  public List<String> missing() {
    return hasHappened.entrySet().stream()
        .filter(it -> !it.getValue())
        .map(it -> it.getKey().kind.format.formatted(it.getKey().name))
        .sorted()
        .toList();
  }
}
