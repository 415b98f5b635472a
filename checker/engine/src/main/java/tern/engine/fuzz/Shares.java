package tern.engine.fuzz;

import java.util.SplittableRandom;
import java.util.function.IntPredicate;

/// Divides counted work among numbered alternatives, in proportion to their weights.
final class Shares {
  /// The result of [#next] if no alternative is available.
  static final int NONE = -1;

  private final double[] weights;
  private final double[] work;

  Shares(double... weights) {
    this.weights = weights.clone();
    this.work = new double[weights.length];
  }

  /// Charges random amounts, so that each alternative comes first with the probability of its
  /// share.
  void stagger(SplittableRandom random) {
    for (int i = 0; i < work.length; i++) {
      charge(i, -StrictMath.log(1 - random.nextDouble()));
    }
  }

  /// Returns the available alternative that is furthest behind its share, or [#NONE].
  int next(IntPredicate isAvailable) {
    int next = NONE;
    for (int i = 0; i < work.length; i++) {
      if (isAvailable.test(i)
          && (next == NONE || work[i] / weights[i] < work[next] / weights[next])) {
        next = i;
      }
    }
    return next;
  }

  void charge(int alternative, double cost) {
    work[alternative] += cost;
  }
}
