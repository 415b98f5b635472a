package tern.tla;

import java.util.Collections;
import java.util.SequencedMap;
import java.util.SortedMap;

/// Unmodifiable views of sorted and sequenced maps. The class library of the browser page lacks
/// these views, so the page substitutes a class that returns the maps themselves.
public final class ReadOnly {
  private ReadOnly() {}

  public static <K, V> SortedMap<K, V> sorted(SortedMap<K, V> map) {
    return Collections.unmodifiableSortedMap(map);
  }

  public static <K, V> SequencedMap<K, V> sequenced(SequencedMap<K, V> map) {
    return Collections.unmodifiableSequencedMap(map);
  }
}
