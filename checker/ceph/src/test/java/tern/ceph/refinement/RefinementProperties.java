package tern.ceph.refinement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.regex.Pattern;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import tern.jqwik.Seeds;
import tern.kernel.Repair;
import tern.kernel.cluster.Model;
import tern.testing.TestSeed;

/// Tests that the repaired kernel refines `ManyMigrations`. For a long run, `-Drefinement.shards=1`
/// takes all small models, and `-Drefinement.steps=COUNT` sets the steps of the random walks.
@Tag("larger-when-exhaustive")
class RefinementProperties {
  private static final boolean EXHAUSTIVE = System.getProperty("excludedGroups", "").isEmpty();
  private static final int SHARDS = Integer.getInteger("refinement.shards", 16);
  private static final long STEPS = Long.getLong("refinement.steps", EXHAUSTIVE ? 50_000 : 4_000);
  private static final int TRIES = 5;
  private static final int STEPS_OF_MODEL = 1_000;

  @Property(tries = TRIES)
  @Tag("exhaustive")
  void walksOfRandomModelsRefine(@ForAll(supplier = Seeds.class) long seed) {
    walk(seed, false);
  }

  @Property(tries = TRIES)
  @Tag("exhaustive")
  void walksOfRandomModelsOfReefRefine(@ForAll(supplier = Seeds.class) long seed) {
    walk(seed, true);
  }

  /// Takes one try's share of the steps, on the models of this seed and the following ones.
  private static void walk(long first, boolean reef) {
    long left = STEPS / (2 * TRIES);
    for (long seed = first; left > 0; seed++) {
      var name = "Models.random(%dL, %s)".formatted(seed, reef);
      long steps = Math.min(left, STEPS_OF_MODEL);
      new Refinement(name, Models.random(seed, reef)).checkWalks(seed, steps);
      left -= steps;
    }
  }

  @Example
  @Tag("exhaustive")
  void everyStepOfAShardOfTheSmallModelsRefines() {
    var names = Models.smallerThan(100_000);
    long steps =
        IntStream.iterate(TestSeed.shard(SHARDS), i -> i < names.size(), i -> i + SHARDS)
            .mapToObj(names::get)
            .mapToLong(it -> new Refinement(it, Models.named(it)).checkAllSteps())
            .sum();
    assertTrue(steps > 0);
    System.out.println(steps + " steps of small models refine ManyMigrations.");
  }

  @Example
  void exporterRecoversRefinesOnlyWithAwaitReversal() {
    var sound = Models.named("exporter-recovers");
    assertTrue(new Refinement("exporter-recovers", sound).checkAllSteps() > 0);

    var failure = assertThrows(AssertionError.class, withoutAwaitReversal(sound)::checkAllSteps);

    assertEquals(28, stepOfEarlyRejoinAck(failure));
  }

  @Example
  @Tag("exhaustive")
  void aWalkThatDoesNotRefineShrinksToADiagram() {
    var refinement = withoutAwaitReversal(Models.named("exporter-recovers"));

    var failure = assertThrows(AssertionError.class, () -> refinement.checkWalks(1, 100_000));

    assertTrue(stepOfEarlyRejoinAck(failure) <= 32, failure::getMessage);
  }

  private static Refinement withoutAwaitReversal(Model sound) {
    return new Refinement(
        "exporter-recovers", sound.repairedBy(sound.repairs().remove(Repair.AwaitReversal)));
  }

  /// Returns the last step of a diagram, in which a rejoin ack must leave before `Abort` is
  /// durable.
  private static int stepOfEarlyRejoinAck(AssertionError failure) {
    var ending =
        Pattern.compile(
                "(?s)sends MMDSCacheRejoinAck.*✗ Step (\\d+) does not refine.*r1 \\|-> \"Start, Abort\"")
            .matcher(String.valueOf(failure.getMessage()));
    assertTrue(ending.find(), failure::getMessage);
    return Integer.parseInt(ending.group(1));
  }
}
