package tern.jqwik;

import java.util.Random;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ArbitrarySupplier;

/// Supplies random seeds that do not shrink. jqwik would shrink a plain `long`, and repeat the
/// whole search for each smaller seed.
///
/// ```java
/// @Property(tries = 20)
/// void theKernelReplaysItsSpec(@ForAll(supplier = Seeds.class) long seed) {
///   SameGraph.of(new Shard(3), SPEC).replay(1_000, seed);
/// }
/// ```
public final class Seeds implements ArbitrarySupplier<Long> {
  /// Creates a supplier. jqwik calls this constructor.
  public Seeds() {}

  @Override
  public Arbitrary<Long> get() {
    return Arbitraries.randomValue(Random::nextLong);
  }
}
