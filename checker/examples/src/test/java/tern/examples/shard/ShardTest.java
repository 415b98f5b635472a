package tern.examples.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import tern.checker.conform.Refines;
import tern.checker.conform.SameGraph;
import tern.harness.Check;
import tern.harness.Fuzz;
import tern.jqwik.Seeds;

/// The tests of the tutorial `docs/your-kernel.md`.
class ShardTest {
  static final Path SPEC = Path.of("src/test/tla/Shard.tla");
  static final Path TRACE = Path.of("src/test/resources/shard/lost.out");

  @Example
  void everyPropertyHolds() {
    Check.of(new Shard(3)).requireHolds();
  }

  @Example
  void kernelAndSpecHaveTheSameGraph() {
    SameGraph.of(new Shard(2), SPEC).require();
  }

  @Property(tries = 20)
  void theKernelReplaysItsSpec(
      @ForAll @IntRange(min = 1, max = 5) int attempts, @ForAll(supplier = Seeds.class) long seed) {
    SameGraph.of(new Shard(attempts), SPEC).replay(1_000, seed);
  }

  @Property(tries = 5)
  void aHastyKernelImplementsTheSpec(@ForAll(supplier = Seeds.class) long seed) {
    Refines.of(new Hasty(3, true), SPEC).fuzz(3_000, seed);
  }

  @Example
  void theCounterexampleIsFixed() {
    var before = SameGraph.of(new Shard(2, false), SPEC).replay(TRACE);
    assertEquals(List.of("NoLostWrite"), before.violated());

    var after = SameGraph.of(new Shard(2), SPEC).replay(TRACE);
    assertEquals(List.of(), after.violated());
  }

  @Property(tries = 5)
  void noWriteIsLost(
      @ForAll @IntRange(min = 2, max = 9) int attempts, @ForAll(supplier = Seeds.class) long seed) {
    Fuzz.of(new Shard(attempts)).seed(seed).events(10_000).untilFirst().run().requireHolds();
  }
}
