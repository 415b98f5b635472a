package tern.checker.engine.store;

import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.reflect.Details;
import tern.checker.engine.reflect.Immutability;

/// A direct-mapped cache of the ids of small unmodifiable collections. A lookup reads a collection
/// once, where hashing it and then comparing it would read it three times. Thread-safe, as entries
/// are immutable.
public final class RecentCollections {
  /// The result of [#get] for a collection that is not in the cache.
  public static final int ABSENT = -1;

  private static final int BITS = 17;
  private static final int MAX_ELEMENTS = 32;

  private final @Nullable Entry[] entries = new Entry[1 << BITS];

  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  private record Entry(int place, Class<?> type, Object[] elements, int id) {}

  /// Returns the elements of a collection, or the keys and values of a map, in the order of
  /// iteration. Returns null for a value that this cache does not hold.
  public static Object @Nullable [] elements(@Nullable Object value) {
    if (value == null || !Immutability.isCommonContainer(value)) {
      return null;
    }
    if (!(value instanceof Map<?, ?> map)) {
      var collection = (Collection<?>) value;
      return collection.size() > MAX_ELEMENTS ? null : collection.toArray();
    }
    if (map.size() > MAX_ELEMENTS) {
      return null;
    }
    var elements = new Object[2 * map.size()];
    int size = 0;
    for (var entry : map.entrySet()) {
      elements[size++] = entry.getKey();
      elements[size++] = entry.getValue();
    }
    return elements;
  }

  /// Returns the id of a collection at a place of the vector, or [#ABSENT].
  public int get(int place, Class<?> type, Object[] elements) {
    var entry = entries[slot(place, elements)];
    return entry != null
            && entry.place == place
            && entry.type == type
            && areSame(entry.elements, elements)
        ? entry.id
        : ABSENT;
  }

  @SuppressWarnings("ReferenceEquality") // states share most of their elements
  private static boolean areSame(Object[] stored, Object[] given) {
    boolean same = stored.length == given.length;
    for (int i = 0; same && i < given.length; i++) {
      same =
          stored[i] == given[i]
              || (Objects.equals(stored[i], given[i]) && Details.of(given[i]).isEmpty());
    }
    return same;
  }

  /// Remembers the id of a collection, which must have no modifiable element and no [Details].
  public void put(int place, Class<?> type, Object[] elements, int id) {
    entries[slot(place, elements)] = new Entry(place, type, elements, id);
  }

  private static int slot(int place, @Nullable Object[] elements) {
    long hash = place;
    for (var element : elements) {
      hash = hash * 1_000_003 + code(element);
    }
    return CacheSlots.of(hash, BITS);
  }

  private static int code(@Nullable Object element) {
    if (element instanceof Integer number) { // these two tests spare most virtual calls
      return number;
    }
    if (element instanceof Enum<?> constant) {
      return constant.hashCode();
    }
    return element == null ? 0 : element.hashCode();
  }
}
