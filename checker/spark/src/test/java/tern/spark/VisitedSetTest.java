package tern.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class VisitedSetTest {
  private static final int[] IDS = {0, 0, 0, 0, 127, 128, Integer.MAX_VALUE};

  @Test
  void reportsEachStateOnceAcrossPagesAndGrowth() {
    var random = new SplittableRandom(1);
    var set = new VisitedSet();
    var seen = new HashSet<List<Integer>>();
    var one = new Block();
    for (int round = 0; round < 1_000; round++) {
      var block = new Block();
      var expected = new ArrayList<List<Integer>>();
      for (int i = 0; i < 100; i++) {
        int[] state = random.ints(9, 0, IDS.length).map(it -> IDS[it]).toArray();
        one.set(state, random.nextInt());
        block.add(one.bytes(), 0);
        if (seen.add(list(state))) {
          expected.add(list(state));
        }
      }
      byte[] entries = block.take();
      var actual = new ArrayList<List<Integer>>();
      set.addAll(entries, at -> actual.add(list(Block.read(entries, at, new int[9]))));
      assertEquals(expected, actual);
    }
    assertTrue(set.keyBytes() > 1 << 18, "more than one page");
    assertTrue(seen.size() < 50_000, "many duplicates");
  }

  private static List<Integer> list(int[] state) {
    return IntStream.of(state).boxed().toList();
  }
}
