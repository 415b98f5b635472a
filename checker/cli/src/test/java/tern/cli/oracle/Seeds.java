package tern.cli.oracle;

import java.util.stream.LongStream;
import net.jqwik.api.Tuple;
import net.jqwik.api.Tuple.Tuple1;

/// The seeds from which the oracles generate their specs. To run an oracle on other specs, pass
/// `-Doracle.specs=COUNT` and `-Doracle.seed=FIRST`.
public final class Seeds {
  static final boolean EXHAUSTIVE = System.getProperty("excludedGroups", "").isEmpty();

  private Seeds() {}

  /// Returns as many seeds as the current tier takes.
  public static Iterable<Tuple1<Long>> of(int quick, int exhaustive) {
    long first = Long.getLong("oracle.seed", 1);
    int count = Integer.getInteger("oracle.specs", EXHAUSTIVE ? exhaustive : quick);
    return LongStream.range(first, first + count).mapToObj(Tuple::of).toList();
  }
}
