package tern.engine.system;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import tern.engine.reflect.Details;
import tern.engine.reflect.Details.Detail;

/// The record of the equal but [distinguishable][tern.engine.reflect.Details] values that a search
/// has taken for one value: the fields in which they differ. Thread-safe.
public final class MergedValues {
  private final SortedSet<String> fields = new TreeSet<>();

  /// The fields that differ in more than the order of a hash collection.
  private final SortedSet<String> promised = new TreeSet<>();

  /// Records the fields in which two equal values differ, and returns whether they differ in a
  /// [promised][Details#promised] detail.
  ///
  /// @param name the name of the values, for a detail that is in none of their fields
  public boolean add(String name, Object one, Object other) {
    var all = differences(name, Details.of(one), Details.of(other));
    // A difference that the details do not show is not known to be one of a hash collection.
    var reliable =
        all.isEmpty()
            ? List.of(name)
            : differences(name, Details.promised(one), Details.promised(other));
    synchronized (this) {
      fields.addAll(all.isEmpty() ? reliable : all);
      promised.addAll(reliable);
    }
    return !reliable.isEmpty();
  }

  private static List<String> differences(String name, Set<Detail> a, Set<Detail> b) {
    return Stream.concat(a.stream(), b.stream())
        .filter(it -> a.contains(it) != b.contains(it))
        .map(it -> it.field().equals(Detail.NO_FIELD) ? name : it.field())
        .toList();
  }

  /// Returns the names of the fields that differ in a promised detail, if any do.
  public synchronized Optional<String> promisedNames() {
    return promised.isEmpty() ? Optional.empty() : Optional.of(String.join(" and ", promised));
  }

  public synchronized boolean isEmpty() {
    return fields.isEmpty();
  }

  /// Returns the names of the fields, for a message.
  public synchronized String names() {
    return String.join(" and ", fields);
  }
}
