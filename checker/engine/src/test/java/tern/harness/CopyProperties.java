package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/// Tests that each result is unmodifiable, and independent of a mutable argument.
@Tag("seeded")
final class CopyProperties {
  @Property(tries = 200)
  void aMapIsCopiedEvenIfNothingChanges(
      @ForAll Map<@IntRange(max = 5) Integer, Boolean> entries,
      @ForAll @IntRange(max = 5) int key,
      @ForAll boolean value) {
    var map = new HashMap<>(entries);
    var expected = new HashMap<>(entries);
    expected.put(key, value);

    var copy = Copy.with(map, key, value);

    assertEquals(entries, map);
    map.clear();
    assertEquals(expected, copy);
    assertThrows(UnsupportedOperationException.class, copy::clear);
  }

  @Property(tries = 200)
  void aSetOrListIsCopiedEvenIfItHasTheElement(
      @ForAll List<@IntRange(max = 5) Integer> elements, @ForAll @IntRange(max = 5) int element) {
    var set = new HashSet<>(elements);
    var list = new ArrayList<>(elements);
    var expected = new ArrayList<>(elements);
    expected.add(element);

    var largerSet = Copy.with(set, element);
    var longerList = Copy.with(list, element);

    set.clear();
    list.clear();
    assertEquals(Set.copyOf(expected), largerSet);
    assertEquals(expected, longerList);
    assertThrows(UnsupportedOperationException.class, largerSet::clear);
    assertThrows(UnsupportedOperationException.class, longerList::clear);
  }

  @Example
  void keysAreComparedByEqualsAndNotByAComparator() {
    var map = new TreeMap<String, Integer>(String.CASE_INSENSITIVE_ORDER);
    map.put("a", 1);
    assertEquals(Map.of("a", 1, "A", 1), Copy.with(map, "A", 1));
  }
}
