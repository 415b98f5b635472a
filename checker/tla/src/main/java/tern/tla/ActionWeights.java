package tern.tla;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/// The weights of a spec's actions in one random walk. An action's weight is drawn when the walk
/// first asks for it, and every order of magnitude from 1 to the spread is equally likely.
public final class ActionWeights {
  /// The weight of an action that is switched off. It runs only if no other is enabled.
  private static final double OFF = 1e-9;

  private final SplittableRandom random;
  private final double spread;
  private final BooleanSupplier switchesOff;
  private final Map<String, Double> weights = new HashMap<>();

  /// Creates the weights for a new walk.
  ///
  /// @param spread the largest ratio between two weights that are drawn
  /// @param switchesOff asked once for each action, whether to switch it off instead
  public ActionWeights(SplittableRandom random, double spread, BooleanSupplier switchesOff) {
    this.random = random;
    this.spread = spread;
    this.switchesOff = switchesOff;
  }

  public double of(String action) {
    return weights.computeIfAbsent(
        action,
        _ -> switchesOff.getAsBoolean() ? OFF : StrictMath.pow(spread, random.nextDouble()));
  }

  /// Makes an action rarer. Repeated calls lower its weight to no less than `1 / divisor`.
  public void lower(String action, int divisor) {
    weights.put(action, Math.max(1, of(action)) / divisor);
  }
}
