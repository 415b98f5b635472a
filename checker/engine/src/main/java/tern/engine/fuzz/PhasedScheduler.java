package tern.engine.fuzz;

import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Move;
import tern.checker.engine.Strategy;
import tern.engine.reflect.HashMixer;
import tern.engine.system.Subject;
import tern.engine.system.Subject.Choice;

/// Chooses steps at random, in phases of random length. A phase may partition the network or pause
/// a node. Both only postpone steps, so they use no budget, and every walk is one that the system
/// allows. A phase ends early if it has postponed every step that must happen.
///
/// Each phase also draws a weight for each action. Unlike fixed priorities, weights suit a system
/// in which some timer is always enabled.
///
/// On an unordered network, some walks have no conditions. They hold back [single
/// messages][HeldMessages] instead, while all else runs on time.
final class PhasedScheduler {
  /// The condition of the system during a phase.
  enum Condition {
    NORMAL,
    /// No message passes between one node and the others.
    ISOLATED,
    /// No message reaches one node from the others.
    DEAF,
    /// No message of one node reaches the others.
    MUTE,
    /// No message passes between two random groups of nodes.
    SPLIT,
    /// One node takes no step.
    PAUSED
  }

  // The conditions of each strategy, each listed as often as it is to be drawn.
  private static final List<Condition> PAUSES = List.of(Condition.NORMAL, Condition.PAUSED);
  private static final List<Condition> PARTITIONS =
      List.of(
          Condition.NORMAL,
          Condition.NORMAL,
          Condition.ISOLATED,
          Condition.DEAF,
          Condition.MUTE,
          Condition.SPLIT);
  private static final List<Condition> MIXED =
      Stream.of(PARTITIONS, PAUSES, PAUSES, PAUSES).flatMap(List::stream).toList();

  /// The least length of a phase, in steps.
  private static final int MIN_PHASE_STEPS = 4;

  // The bounds of the random parts of a weight's binary logarithm; see `exponent`.
  private static final int DELIVERY_RANGE = 7;
  private static final int CHANNEL_RANGE = 3;
  private static final int FAULT_RANGE = 12;
  private static final int TIMER_RANGE = 3;
  private static final int OPTIONAL_RANGE = 7;

  // The greatest binary logarithms of the weights of faults and of other optional steps.
  private static final int MAX_FAULT_EXPONENT = -1;
  private static final int MAX_OPTIONAL_EXPONENT = 2;

  /// One in this many walks on an unordered network holds back single messages.
  private static final int HOLDING_ODDS = 4;

  /// The `deliveryBias` of such a walk, with which timers hardly ever overtake a message.
  private static final int TIMELY_BIAS = 8;

  /// The factor by which a sender's index is combined with a receiver's into the key of a channel.
  private static final long SENDER_STRIDE = 1000;

  private final SplittableRandom random;
  private List<Condition> conditions = List.of();
  private final int steps;
  private Condition condition = Condition.NORMAL;

  /// The greatest length of a phase in this walk.
  private double maxPhaseSteps;

  /// The number of steps until the next phase.
  private int stepsLeft;

  /// The node that the condition concerns.
  private int victim;

  /// A random value from which the weights and the groups of this phase are derived.
  private long salt;

  /// The binary logarithm of the factor by which deliveries are preferred to timers.
  private int deliveryBias;

  /// Whether this walk has picked a step. Only then is its network sure to exist.
  private boolean hasBegun;

  /// The messages that this walk holds back, or null if it has conditions instead.
  private @Nullable HeldMessages held;

  /// Creates a scheduler for walks of up to `steps` steps.
  PhasedScheduler(SplittableRandom random, int steps) {
    this.random = random;
    this.steps = steps;
  }

  /// Starts a new walk.
  void begin(Strategy strategy) {
    conditions =
        switch (strategy) {
          case PARTITIONS -> PARTITIONS;
          case SLOW_NODES -> PAUSES;
          default -> MIXED;
        };
    hasBegun = false;
    stepsLeft = 0;
    maxPhaseSteps =
        Math.max(MIN_PHASE_STEPS, steps >> random.nextInt(2, 5)); // 1/4, 1/8 or 1/16 of a walk
  }

  /// Returns the index of the next step to take, or [Subject#NO_STEP] if every enabled step is in
  /// `barred`.
  int pick(Subject subject, BitSet barred) {
    if (barred.nextClearBit(0) >= subject.steps()) {
      return Subject.NO_STEP;
    }
    if (!hasBegun) {
      hasBegun = true;
      boolean holds = subject.mayHoldMessages() && random.nextInt(HOLDING_ODDS) == 0;
      held = holds ? new HeldMessages(random, steps) : null;
    }
    if (stepsLeft-- <= 0) {
      beginPhase(subject);
    }
    int step = draw(subject, barred);
    if (step == Subject.NO_STEP) {
      condition = Condition.NORMAL;
      if (held != null) {
        held.releaseAll();
      }
      step = draw(subject, barred);
    }
    if (held != null) {
      held.noteTaken(subject.choice(step));
    }
    return step;
  }

  private void beginPhase(Subject subject) {
    condition = conditions.get(random.nextInt(conditions.size()));
    // The length's logarithm is uniformly distributed.
    stepsLeft =
        (int)
            (MIN_PHASE_STEPS
                * StrictMath.pow(maxPhaseSteps / MIN_PHASE_STEPS, random.nextDouble()));
    salt = random.nextLong();
    deliveryBias = random.nextInt(DELIVERY_RANGE);
    // Nodes with many steps and messages, such as a leader, are chosen more often.
    var sample = subject.choice(random.nextInt(subject.steps()));
    victim =
        sample.from() != Choice.NO_SENDER && random.nextBoolean() ? sample.from() : sample.node();
    if (held != null) {
      deliveryBias = TIMELY_BIAS;
    }
  }

  /// Draws a step by weight. Returns [Subject#NO_STEP] if steps are postponed, and all others are
  /// optional.
  private int draw(Subject subject, BitSet barred) {
    int chosen = Subject.NO_STEP;
    double total = 0;
    boolean postponed = false;
    boolean hasFairStep = false;
    for (int step = barred.nextClearBit(0);
        step < subject.steps();
        step = barred.nextClearBit(step + 1)) {
      var choice = subject.choice(step);
      if (isPostponed(choice)) {
        postponed = true;
      } else {
        double weight = Math.scalb(1.0, exponent(choice));
        total += weight;
        // Reservoir sampling: each step ends up chosen in proportion to its weight.
        chosen = random.nextDouble(total) < weight ? step : chosen;
        hasFairStep |= choice.owed();
      }
    }
    return postponed && !hasFairStep ? Subject.NO_STEP : chosen;
  }

  private boolean isPostponed(Choice step) {
    if (held != null) {
      return isDelivery(step) && held.holds(step);
    }
    if (condition == Condition.PAUSED) {
      return step.node() == victim && step.kind() != Choice.Kind.FAULT;
    }
    return isDelivery(step)
        && step.from() != step.node()
        && switch (condition) {
          case ISOLATED -> step.node() == victim || step.from() == victim;
          case DEAF -> step.node() == victim;
          case MUTE -> step.from() == victim;
          case SPLIT -> groupOf(step.from()) != groupOf(step.node());
          case NORMAL, PAUSED -> false;
        };
  }

  /// Returns the side of a [Condition#SPLIT] on which a node lies: 0 or 1.
  private int groupOf(int node) {
    long key = -1L - node; // not `node`, which is the key of its channel from node 0
    return phaseRandom(key, /* bound= */ 2);
  }

  private static boolean isDelivery(Choice step) {
    return step.from() != Choice.NO_SENDER && step.cost() == Move.FREE;
  }

  /// Returns the binary logarithm of a step's weight. It is random for each action and each
  /// channel. Faults are the rarest steps, and deliveries the most frequent.
  private int exponent(Choice step) {
    int action = step.action().hashCode();
    long channel = step.node() + SENDER_STRIDE * step.from();
    int channelSkew = phaseRandom(channel, CHANNEL_RANGE);
    if (step.kind() == Choice.Kind.FAULT) {
      int max = MAX_FAULT_EXPONENT + (held == null ? 0 : TIMELY_BIAS); // keeps up with deliveries
      return max - phaseRandom(action, FAULT_RANGE) - channelSkew;
    } else if (step.kind() == Choice.Kind.TIMER) {
      return -phaseRandom(action, TIMER_RANGE) - channelSkew;
    } else if (step.owed() || isDelivery(step)) {
      return deliveryBias - channelSkew;
    }
    return MAX_OPTIONAL_EXPONENT - phaseRandom(action, OPTIONAL_RANGE) - channelSkew;
  }

  /// Returns a random number below `bound` that stays the same for `key` throughout the phase.
  private int phaseRandom(long key, int bound) {
    return (int) ((HashMixer.mix(HashMixer.mix(salt, key), 0) >>> Integer.SIZE) % bound);
  }
}
