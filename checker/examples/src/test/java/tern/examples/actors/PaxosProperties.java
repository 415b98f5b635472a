package tern.examples.actors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.PerProperty;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import tern.harness.Fuzz;
import tern.jqwik.Seeds;

/// The random test that the manual teaches: jqwik draws the constants and the random seed, and
/// [Fuzz] searches the orders of the messages.
class PaxosProperties {
  @Tag("exhaustive")
  @Property(tries = 20)
  void agreementHolds(
      @ForAll @IntRange(min = 2, max = 4) int servers, @ForAll(supplier = Seeds.class) long seed) {
    Fuzz.of(new Paxos(2, servers, false)).seed(seed).untilFirst().run().requireHolds();
  }

  /// This property is expected to fail. Remove [PerProperty] to see how jqwik reports the bug.
  @Property(tries = 20, afterFailure = AfterFailureMode.RANDOM_SEED)
  @PerProperty(ShrinksToTwoServers.class)
  void aSkippedFirstPhaseIsFound(
      @ForAll @IntRange(min = 2, max = 4) int servers, @ForAll(supplier = Seeds.class) long seed) {
    Fuzz.of(new Paxos(2, servers, true)).seed(seed).untilFirst().run().requireHolds();
  }

  @Example
  void aSeedDoesNotShrink() {
    assertEquals(0, new Seeds().get().generator(1).next(new Random(1)).shrink().count());
  }

  static final class ShrinksToTwoServers implements PerProperty.Lifecycle {
    @Override
    public void onSuccess() {
      throw new AssertionError("the bug was not found");
    }

    @Override
    public PropertyExecutionResult onFailure(PropertyExecutionResult result) {
      assertEquals(2, result.falsifiedParameters().orElseThrow().getFirst());
      var message = String.valueOf(result.throwable().orElseThrow().getMessage());
      assertTrue(message.contains("Agreement") && message.contains(".replay("), message);
      return result.mapToSuccessful();
    }
  }
}
