package tern.ceph.causes;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import tern.jqwik.Seeds;
import tern.kernel.Repair;

/// Tests that no late or random message changes what a rank owns, or makes it skip a wait of the
/// proof. `-Dlate.steps=COUNT` sets the number of steps that are checked.
@Tag("larger-when-exhaustive")
class LateMessageProperties {
  private static final boolean EXHAUSTIVE = System.getProperty("excludedGroups", "").isEmpty();
  private static final long STEPS = Long.getLong("late.steps", EXHAUSTIVE ? 200_000 : 10_000);
  private static final int TRIES = 2;
  private static final int WALKS_OF_MODEL = 6;
  private static final int RERUNS_OF_MODEL = 400;

  @Property(tries = TRIES)
  @Tag("exhaustive")
  void aRankOwnsAndWaitsAsTheProofRequires(@ForAll(supplier = Seeds.class) long seed) {
    check(seed, STEPS / TRIES, List.of());
  }

  @Example
  @Tag("exhaustive")
  void withoutTheGuardHearsayChangesWhatARankOwns() {
    assertBreaks("Agree|Move", Repair.KeepOwnSubtrees);
  }

  @Example
  @Tag("exhaustive")
  void withoutItsRepairARankAcknowledgesARejoinTooEarly() {
    assertBreaks("Settled", Repair.AwaitReversal);
  }

  private static void assertBreaks(String rules, Repair without) {
    var failure = assertThrows(AssertionError.class, () -> check(1, 500_000, List.of(without)));
    var message = String.valueOf(failure.getMessage());
    assertTrue(message.matches("(?s)The last step breaks the rule (" + rules + ").*"), message);
  }

  private static void check(long seed, long steps, List<Repair> without) {
    var random = new SplittableRandom(seed);
    var walks = new Walks(random, without);
    for (long left = steps; left > 0; ) {
      var reruns = new Reruns(walks.next(WALKS_OF_MODEL), random);
      reruns.rerun(RERUNS_OF_MODEL);
      left -= reruns.checked();
    }
  }
}
