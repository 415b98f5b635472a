package tern.support;

import java.util.Collections;
import java.util.SequencedMap;
import java.util.SortedMap;

/// Creates unmodifiable views of sorted and sequenced maps. Tern also runs in a browser, where the
/// Java class library lacks these views. The browser build therefore substitutes a class that
/// returns the maps themselves.
public final class ReadOnly {
  private ReadOnly() {}

  public static <K, V> SortedMap<K, V> sorted(SortedMap<K, V> map) {
    return Collections.unmodifiableSortedMap(map);
  }

  public static <K, V> SequencedMap<K, V> sequenced(SequencedMap<K, V> map) {
    return Collections.unmodifiableSequencedMap(map);
  }
}
