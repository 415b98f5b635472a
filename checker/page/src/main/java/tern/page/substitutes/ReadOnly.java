package tern.page.substitutes;

import java.util.SequencedMap;
import java.util.SortedMap;

/// The browser's substitute for `tern.support.ReadOnly`. TeaVM's class library has no unmodifiable
/// views of these maps, so the maps are returned unprotected.
public final class ReadOnly {
  private ReadOnly() {}

  /// Returns `map` itself, in place of an unmodifiable view.
  public static <K, V> SortedMap<K, V> sorted(SortedMap<K, V> map) {
    return map;
  }

  /// Returns `map` itself, in place of an unmodifiable view.
  public static <K, V> SequencedMap<K, V> sequenced(SequencedMap<K, V> map) {
    return map;
  }
}
