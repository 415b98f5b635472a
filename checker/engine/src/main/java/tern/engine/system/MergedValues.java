package tern.engine.system;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import tern.engine.reflect.Details;
import tern.engine.reflect.Details.Detail;

/// The record of the equal but [distinguishable][tern.engine.reflect.Details] values that a search
/// has taken for one value: the fields in which they differ. Thread-safe.
public final class MergedValues {
  private final SortedSet<String> fields = new TreeSet<>();

  /// Records the fields in which two equal values differ.
  ///
  /// @param name the name of the values, for a detail that is in none of their fields
  public synchronized void add(String name, Object one, Object other) {
    var a = Details.of(one);
    var b = Details.of(other);
    var names =
        Stream.concat(a.stream(), b.stream())
            .filter(it -> a.contains(it) != b.contains(it))
            .map(it -> it.field().equals(Detail.NO_FIELD) ? name : it.field())
            .toList();
    fields.addAll(names.isEmpty() ? List.of(name) : names);
  }

  public synchronized boolean isEmpty() {
    return fields.isEmpty();
  }

  /// Returns the names of the fields, for a message.
  public synchronized String names() {
    return String.join(" and ", fields);
  }
}
