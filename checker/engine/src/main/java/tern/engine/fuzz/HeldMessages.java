package tern.engine.fuzz;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import tern.engine.system.Subject.Choice;

/// Holds back single messages of one walk, while others pass them on the same channel. This finds
/// the bugs of one very late reply, which no condition of a whole node or channel reaches.
final class HeldMessages {
  /// One in this many messages is held.
  private static final int HOLD_ODDS = 12;

  /// The least number of steps for which a message is held.
  private static final int MIN_STEPS = 4;

  private static final int NOT_HELD = 0;

  private final SplittableRandom random;
  private final double maxSteps;

  /// For each delivery that has been offered, by [Choice#key], the first step that may take it.
  private final Map<Integer, Integer> releases = new HashMap<>();

  private int stepsTaken;

  /// Starts a walk of up to `steps` steps.
  HeldMessages(SplittableRandom random, int steps) {
    this.random = random;
    this.maxSteps = steps / 2.0;
  }

  boolean holds(Choice delivery) {
    return releases.computeIfAbsent(delivery.key(), _ -> drawRelease()) > stepsTaken;
  }

  private int drawRelease() {
    if (random.nextInt(HOLD_ODDS) > 0) {
      return NOT_HELD;
    }
    // The logarithm of the delay is uniformly distributed.
    return stepsTaken
        + (int) (MIN_STEPS * StrictMath.pow(maxSteps / MIN_STEPS, random.nextDouble()));
  }

  void releaseAll() {
    releases.replaceAll((key, step) -> NOT_HELD);
  }

  /// Notes a step, after which its key may stand for another message.
  void noteTaken(Choice step) {
    stepsTaken++;
    releases.remove(step.key());
  }
}
