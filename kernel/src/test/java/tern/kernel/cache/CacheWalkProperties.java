package tern.kernel.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.collection.List;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.HashMap;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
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

  /// A dirfrag to add to a tree. `parent` indexes the dirfrags so far, modulo their number.
  record Child(int parent, String name, int nonce) {}

  @Provide
  Arbitrary<List<Child>> children() {
    return Combinators.combine(
            Arbitraries.integers().between(0, 79).withDistribution(RandomDistribution.uniform()),
            Arbitraries.of(NAMES.asJava()),
            Arbitraries.integers().between(0, 7))
        .as(Child::new)
        .list()
        .ofMaxSize(160)
        .withSizeDistribution(RandomDistribution.uniform())
        .map(List::ofAll);
  }

  @Property(tries = 300)
  @Tag("exhaustive")
  void aScanFindsTheSameDirfragsAsLookUps(
      @ForAll("children") List<Child> children, @ForAll @IntRange(max = 7) int rootNonce) {
    var parent = TreeMap.of(Dir.ROOT, Dir.NONE);
    var nonces = new HashMap<>(Map.of(Dir.ROOT, rootNonce));
    for (var child : children) {
      var above = parent.keySet().toVector().get(child.parent() % parent.size());
      var dir = new Dir((above.equals(Dir.ROOT) ? "/" : above + "/") + child.name());
      parent = parent.put(dir, above);
      nonces.put(dir, child.nonce());
    }
    var model =
        Model.of(
            Shape.plain(
                2, parent, TreeMap.of(Dir.ROOT, Rank.ROOT), TreeMap.empty(), TreeSet.empty()),
            Budget.NONE,
            TreeSet.empty());
    var m = Cluster.initial(model).mds().head()._2;
    for (var nonce : nonces.entrySet()) {
      m = m.withDirfrag(nonce.getKey(), f -> f.withNonce(nonce.getValue()));
    }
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
