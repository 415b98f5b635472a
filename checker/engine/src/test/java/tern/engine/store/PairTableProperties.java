package tern.engine.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/// Compares a [PairTable] with a `HashMap`, while its index grows to as many as 40 segments.
@Tag("seeded")
class PairTableProperties {
  @Property(tries = 25, shrinking = ShrinkingMode.OFF)
  @Tag("exhaustive")
  void aTableNumbersPairsAsAHashMapDoes(
      @ForAll long seed,
      @ForAll @IntRange(min = 10, max = 13) int segmentBits,
      @ForAll @IntRange(min = 1, max = 400) int side) {
    var random = new SplittableRandom(seed);
    var table = new PairTable(1 << segmentBits);
    var map = new HashMap<Long, Integer>();
    var batch = new PairBatch();
    for (int round = 0; round < 300 && map.size() < 30_000; round++) {
      batch.size = 0;
      for (int i = random.nextInt(PairBatch.MAX + 1); i > 0; i--) {
        batch.add(PairTable.pair(random.nextInt(-1, side), random.nextInt(-1, side)));
      }
      table.find(batch);
      for (int i = 0; i < batch.size; i++) {
        assertEquals(map.getOrDefault(batch.wanted[i], PairTable.ABSENT), batch.found[i]);
        assertEquals(batch.found[i], table.find(batch.wanted[i]));
      }
      boolean together = random.nextBoolean();
      if (together) {
        table.intern(batch);
      }
      for (int i = 0; i < batch.size; i++) {
        map.putIfAbsent(batch.wanted[i], map.size() + 1);
        assertEquals(
            map.get(batch.wanted[i]), together ? batch.found[i] : table.add(batch.wanted[i]));
      }
    }
    assertEquals(map.size(), table.size());
    map.forEach((pair, number) -> {
      assertEquals(number, table.find(pair));
      assertEquals(pair, table.get(number));
    });
  }
}
