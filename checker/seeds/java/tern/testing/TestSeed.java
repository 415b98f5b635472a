package tern.testing;

import java.util.Random;

/// The seed of all random tests in this JVM. The default tier has a fixed seed, so that it never
/// fails by chance, and the exhaustive tier draws a new one. `-Dtests.seed=N` sets it.
public final class TestSeed {
  private static final String PROPERTY = "tests.seed";
  private static final boolean EXHAUSTIVE = System.getProperty("excludedGroups", "").isEmpty();

  public static final long VALUE =
      Long.getLong(PROPERTY, EXHAUSTIVE ? new Random().nextLong(Long.MAX_VALUE) : 1);

  /// The option of Maven that repeats this run's random choices.
  public static final String OPTION = "-D" + PROPERTY + "=" + VALUE;

  private TestSeed() {}

  /// Picks one of `count` shards, numbered from 0.
  public static int shard(int count) {
    return Math.floorMod(VALUE, count);
  }

  /// Says how to repeat a test that has failed with a drawn seed, unless the failure says so.
  static void explain(String test, Throwable failure) {
    if (EXHAUSTIVE && !String.valueOf(failure.getMessage()).contains(OPTION)) {
      System.err.printf("To repeat the failure of %s, add %s to the command.%n", test, OPTION);
    }
  }
}
