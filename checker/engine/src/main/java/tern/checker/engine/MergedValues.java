package tern.checker.engine;

import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import tern.checker.engine.reflect.Details.Detail;

/// The record of the equal but [distinguishable][tern.checker.engine.reflect.Details] values that a
/// search has taken for one value: the fields in which they differ. Thread-safe.
@Internal
public final class MergedValues {
  private final SortedSet<String> fields = new TreeSet<>();
  private boolean onlyOrder = true;

  /// Records the differences between the details of two equal values, and returns whether there are
  /// any.
  ///
  /// @param name the name of the values, for a detail that is in none of their fields
  public boolean add(String name, List<Detail> one, List<Detail> other) {
    if (one.equals(other)) {
      return false;
    }
    var a = Set.copyOf(one);
    var b = Set.copyOf(other);
    boolean differ = !a.equals(b);
    if (differ) {
      Stream.concat(a.stream(), b.stream())
          .filter(it -> a.contains(it) != b.contains(it))
          .forEach(it -> addField(it.field().equals(Detail.NO_FIELD) ? name : it.field(), it));
    }
    return differ;
  }

  private synchronized void addField(String field, Detail detail) {
    fields.add(field);
    onlyOrder &= detail.isOrder();
  }

  synchronized SortedSet<String> fields() {
    return new TreeSet<>(fields);
  }

  synchronized boolean differOnlyInOrder() {
    return onlyOrder;
  }
}
