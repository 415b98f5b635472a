package tern.checker.engine.fuzz;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import tern.checker.engine.Strategy;

/// The kinds of walk among which [Strategy#GUIDED] shares its work. None is best for every system.
enum WalkKind {
  /// A walk from the initial state, by the priorities of a [Scheduler].
  PRIORITIES(8),
  UNIFORM(25),
  PARTITIONS(15),
  SLOW_NODES(12),
  /// A walk from a state of the [Corpus].
  NOVEL(30),
  /// A part of the [HoldSearch].
  HOLDS(10);

  /// The strategies of the half of the walks from a novel state that use no priorities.
  private static final List<Strategy> SIMPLE =
      List.of(Strategy.UNIFORM, Strategy.PARTITIONS, Strategy.SLOW_NODES);

  private final int percent;

  WalkKind(int percent) {
    this.percent = percent;
  }

  /// Draws the strategy by which the scheduler picks the steps of a walk of this kind.
  Strategy scheduling(SplittableRandom random) {
    return switch (this) {
      case PRIORITIES, HOLDS -> Strategy.GUIDED;
      case UNIFORM -> Strategy.UNIFORM;
      case PARTITIONS -> Strategy.PARTITIONS;
      case SLOW_NODES -> Strategy.SLOW_NODES;
      case NOVEL ->
          random.nextBoolean() ? Strategy.GUIDED : SIMPLE.get(random.nextInt(SIMPLE.size()));
    };
  }

  /// Returns the kinds' shares, by ordinal. Each kind comes first with the probability of its
  /// share.
  static Shares shares(SplittableRandom random) {
    var shares = new Shares(Stream.of(values()).mapToDouble(it -> it.percent).toArray());
    for (int kind = 0; kind < values().length; kind++) {
      shares.charge(kind, -StrictMath.log(1 - random.nextDouble()));
    }
    return shares;
  }
}
