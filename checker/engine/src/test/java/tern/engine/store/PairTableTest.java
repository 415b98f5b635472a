package tern.engine.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import tern.engine.explore.Limits;
import tern.engine.system.Thrown;

class PairTableTest {
  /// Enough pairs to fill more than two pages of the table.
  private static final int MANY = 150_000;

  private static long pair(int i) {
    return PairTable.pair(i / 7, i % 7);
  }

  private static PairTable filled() {
    var table = new PairTable();
    for (int i = 0; i < MANY; i++) {
      assertEquals(i + 1, table.intern(pair(i)));
    }
    return table;
  }

  /// Returns a batch of the pairs from `from` up to `end`, or as many of them as fit.
  private static PairBatch batch(int from, int end) {
    var batch = new PairBatch();
    for (int i = from; i < end && batch.size < PairBatch.MAX; i++) {
      batch.add(pair(i));
    }
    return batch;
  }

  @Test
  void aPairIsFoundByItsIdAndAnIdByItsPair() {
    var table = filled();
    assertEquals(MANY, table.size());
    for (int i = 0; i < MANY; i++) {
      assertEquals(pair(i), table.get(i + 1));
      assertEquals(i + 1, table.find(pair(i)));
      assertEquals(i + 1, table.add(pair(i)));
    }
    assertEquals(PairTable.ABSENT, table.find(pair(MANY)));
  }

  @Test
  void aBatchLookupEqualsSingleLookups() {
    var table = filled();
    for (int from = 0; from < 2 * MANY; from += PairBatch.MAX) {
      var batch = batch(from, 2 * MANY);
      table.find(batch);
      for (int i = 0; i < batch.size; i++) {
        assertEquals(from + i < MANY ? from + i + 1 : PairTable.ABSENT, batch.found[i]);
      }
    }
  }

  @Test
  void aBatchIsNumberedInOrder() {
    var table = new PairTable();
    for (int from = 0; from < MANY; from += PairBatch.MAX / 2) {
      var batch = batch(from, MANY);
      table.intern(batch);
      for (int i = 0; i < batch.size; i++) {
        assertEquals(from + i + 1, batch.found[i]);
      }
    }
  }

  @Test
  void growthAllocatesOnlyTheNewSegmentsUntilTheTableIsFull() {
    var table = new PairTable(1024);
    long segment = ObjectSizes.array(1024, Integer.BYTES);
    var segments = new ArrayList<Long>();
    for (int i = 0; i < 30_720; i++) {
      long before = table.indexBytes();
      long growth = table.growth(1);
      table.add(pair(i));
      if (before >= segment && table.indexBytes() > before) {
        assertEquals(table.indexBytes() - before, growth);
        segments.add(table.indexBytes() / segment);
      }
    }
    assertEquals(List.of(2L, 4L, 8L, 16L, 24L, 32L, 40L), segments);
    assertEquals(0, table.growth(1));
    var full = assertThrows(TooLargeException.class, () -> table.add(-1));
    assertEquals(
        "the model is too large: a table of states is full at 30,720 entries; lower its bounds",
        full.getMessage());
    assertFalse(Thrown.isViolation(full));
    assertEquals(30_720, table.add(pair(30_719)));
    assertEquals(Limits.MAX_STATES, new PairTable().limit());
  }

  @Test
  void aPairIsFoundWhileAnotherThreadRebuildsTheIndex() {
    for (int round = 0; round < 30; round++) {
      var table = new PairTable(1024);
      var batch = batch(0, PairBatch.MAX);
      table.intern(batch);
      var adding =
          CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 30_000; i++) {
              table.add(pair(i));
            }
          });
      do {
        table.find(batch);
        for (int i = 0; i < batch.size; i++) {
          assertEquals(i + 1, batch.found[i]);
          assertEquals(i + 1, table.find(pair(i)));
        }
      } while (!adding.isDone());
      adding.join();
    }
  }

  @Test
  void aRootIsRecentUntilAnotherTakesItsPlace() {
    var recent = new RecentRoots();
    assertTrue(recent.add(0));
    assertFalse(recent.add(0));
    for (int i = 1; i < MANY; i++) {
      assertTrue(recent.add(pair(i)));
      assertFalse(recent.add(pair(i)));
    }
    assertTrue(recent.add(0));
  }
}
