package tern.kernel.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.collection.List;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shape;

class CacheWalkProperties {
  /// The names of directories. `a-` and `a.` sort between `a` and its descendants, which a scan
  /// must allow for.
  private static final List<String> NAMES = List.of("a", "a-", "a.", "a0", "b");

  @Property(tries = 300)
  @Tag("exhaustive")
  void aScanAgreesWithIndividualLookups(@ForAll long seed) {
    var random = new Random(seed);
    var parent = TreeMap.of(Dir.ROOT, Dir.NONE);
    for (int i = 0; i < 80; i++) {
      var above = parent.keySet().toVector().get(random.nextInt(parent.size()));
      parent =
          parent.put(
              new Dir(
                  (above.equals(Dir.ROOT) ? "/" : above + "/")
                      + NAMES.get(random.nextInt(NAMES.size()))),
              above);
    }
    var model =
        Model.of(
            Shape.plain(
                2, parent, TreeMap.of(Dir.ROOT, Rank.ROOT), TreeMap.empty(), TreeSet.empty()),
            Budget.NONE,
            TreeSet.empty());
    var first = Cluster.initial(model).mds().head()._2;
    var m = first.withCache(first.cache().mapValues(f -> f.withNonce(random.nextInt(8))));
    var walk = new CacheWalk((_, f) -> f.nonce() != 0, f -> f.nonce() != 1, f -> f.nonce() != 2);
    assertTrue(model.rules().tree().paths());
    for (var d : parent.keySet()) {
      assertEquals(
          new Region(walk.byLookUp(List.empty(), model.rules().tree(), m, d)).names(),
          CacheScan.below(walk, m, d).names());
    }
    assertFalse(Tree.of(parent.put(new Dir("/a/z"), Dir.ROOT)).paths());
  }
}
